package discord

import (
	"bytes"
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// Before version 8 of Discord's API, an overwrite had the type "role" or "member". Permissions were numbers of 31 bits, and
// fields such as allow_new had all bits.

// UnmarshalJSON reads both forms.
func (t *template) UnmarshalJSON(b []byte) error {
	var document any
	decoder := json.NewDecoder(bytes.NewReader(b))
	decoder.UseNumber()
	if err := decoder.Decode(&document); err != nil {
		return err
	}
	var isLegacy bool
	current, _ := json.Marshal(modernize(document, &isLegacy)) // it was JSON before
	type plain template
	err := json.Unmarshal(current, (*plain)(t))
	if err == nil && isLegacy && t.Guild != nil {
		t.deriveBits()
	}
	return err
}

var legacyOverwriteTypes = map[string]int{"role": discord.OverwriteRole, "member": discord.OverwriteMember}

func modernize(value any, isLegacy *bool) any {
	switch v := value.(type) {
	case string:
		return strings.ReplaceAll(v, "\x00", "") // Postgres can't store it
	case []any:
		for i := range v {
			v[i] = modernize(v[i], isLegacy)
		}
	case map[string]any:
		for field := range v {
			v[field] = modernize(v[field], isLegacy)
		}
		for _, field := range []string{"permissions", "allow", "deny"} {
			if _, isNumber := v[field].(json.Number); isNumber {
				*isLegacy = true
			}
			if all := v[field+"_new"]; all != nil {
				v[field], *isLegacy = all, true
			}
		}
		name, _ := v["type"].(string)
		if number, isOverwrite := legacyOverwriteTypes[name]; isOverwrite {
			v["type"], *isLegacy = number, true
		}
	}
	return value
}

// splitBits has the bits that Discord has split from older ones.
var splitBits = map[discord.Permissions]discord.Permissions{
	discord.ManageThreads: discord.ManageMessages, discord.PinMessages: discord.ManageMessages,
	discord.CreatePublicThreads: discord.SendMessages, discord.SendMessagesInThreads: discord.SendMessages,
	discord.SendPolls: discord.SendMessages,
}

// deriveBits sets the splitBits that are higher, and so newer, than all bits of the template. Otherwise no one could
// reply in threads or pin.
func (t *template) deriveBits() {
	var sets []*discord.Permissions
	for i := range t.Guild.Roles {
		sets = append(sets, &t.Guild.Roles[i].Permissions)
	}
	for _, c := range t.Guild.Channels {
		overwrites := settingsOf(&c).Overwrites
		for i := range overwrites {
			sets = append(sets, &overwrites[i].Allow, &overwrites[i].Deny)
		}
	}
	var used discord.Permissions
	for _, bits := range sets {
		used |= *bits
	}
	for split, parent := range splitBits {
		for _, bits := range sets {
			if split > used && bits.Has(parent) {
				*bits, t.hasDerivedBits = *bits|split, true
			}
		}
	}
}

package discord

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	triggerWords, triggerMentions, triggerProfile             = 1, 5, 6
	actionBlock, actionAlert, actionTimeout, actionQuarantine = 1, 2, 3, 4
)

type autoModRule struct {
	ID       discord.Snowflake
	Name     string
	Enabled  bool
	Trigger  int `json:"trigger_type"`
	Metadata struct {
		Words        []string `json:"keyword_filter"`
		Patterns     []string `json:"regex_patterns"`
		Allowed      []string `json:"allow_list"`
		MentionLimit int      `json:"mention_total_limit"`
	} `json:"trigger_metadata"`
	Actions []struct {
		Type     int
		Metadata struct {
			Seconds     int    `json:"duration_seconds"`
			Explanation string `json:"custom_message"`
		}
	}
	ExemptRoles    []discord.Snowflake `json:"exempt_roles"`
	ExemptChannels []discord.Snowflake `json:"exempt_channels"`
}

func (w *structureWriter) addAutoMod() {
	for i := range w.autoMod {
		r := &w.autoMod[i]
		if r.Trigger != triggerWords && r.Trigger != triggerMentions && r.Trigger != triggerProfile {
			w.out.LeaveOut(r.Name, importer.KindAutoModRule, "Discord doesn't share its spam filter and its word lists")
			continue
		}
		settings := w.autoModSettings(r)
		w.reportIf(r.Trigger == triggerProfile, r.Name, importer.KindAutoModRule, "it checks only names on Discord: here it checks messages too")
		w.reportIf(settings.Alert, r.Name, importer.KindAutoModRule, "its alerts appear among the reports here, instead of in a channel")
		w.add(r.Name, importer.AutoModRule{Key: keyOf(r.ID), Community: w.community, Settings: settings})
	}
}

// rustEscape also matches an escaped backslash, so that it doesn't begin another escape.
var rustEscape = regexp.MustCompile(`\\(\\|[uU]\{[[:xdigit:]]+\}|u[[:xdigit:]]{4}|U[[:xdigit:]]{8})`)

func patternFromRust(pattern string) string {
	return rustEscape.ReplaceAllStringFunc(pattern, func(escape string) string {
		if escape == `\\` {
			return escape
		}
		return `\x{` + strings.Trim(escape[2:], "{}") + `}`
	})
}

func (g *Guild) autoModSettings(r *autoModRule) protocol.AutoModSettings {
	s := protocol.AutoModSettings{
		Name: r.Name, Kind: protocol.AutoModWords, Enabled: r.Enabled, SkipNames: r.Trigger != triggerProfile,
		Words: r.Metadata.Words, Patterns: convertAll(r.Metadata.Patterns, patternFromRust), Allowed: r.Metadata.Allowed, Limit: r.Metadata.MentionLimit,
	}
	if r.Trigger == triggerMentions {
		s.Kind = protocol.AutoModMentions
	}
	for _, a := range r.Actions {
		switch a.Type {
		case actionBlock, actionQuarantine:
			s.Block, s.Explanation = true, a.Metadata.Explanation
		case actionAlert:
			s.Alert = true
		case actionTimeout:
			s.TimeoutSeconds = max(a.Metadata.Seconds, 60)
		}
	}
	for _, role := range r.ExemptRoles {
		s.ExemptRoleIDs = append(s.ExemptRoleIDs, g.access.RoleID(role))
	}
	for _, c := range g.channels {
		if c.Type != discord.ChannelCategory && (slices.Contains(r.ExemptChannels, c.ID) || slices.Contains(r.ExemptChannels, c.ParentID)) {
			s.ExemptChannelIDs = append(s.ExemptChannelIDs, g.ids.Channel(keyOf(c.ID)))
		}
	}
	return s
}

package importer

import (
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *recordWriter) addAutoModRule(location string, r AutoModRule) {
	keepValid := func(entries []string, isPattern bool) []string {
		return slices.DeleteFunc(slices.Clone(entries), func(entry string) bool {
			alone := protocol.AutoModSettings{Kind: protocol.AutoModWords, Words: []string{entry}}
			if isPattern {
				alone.Words, alone.Patterns = nil, alone.Words
			}
			isInvalid := automod.CheckEntries(&alone) != nil
			if isInvalid {
				w.Repaired(location+": "+entry, KindAutoModRule, "a word or pattern isn't valid here: left out")
			}
			return isInvalid
		})
	}
	sent := r.Settings
	sent.Words, sent.Allowed, sent.Patterns = keepValid(sent.Words, false), keepValid(sent.Allowed, false), keepValid(sent.Patterns, true)
	settings, err := automod.Validate(sent)
	if err != nil {
		w.LeaveOut(location, KindAutoModRule, "nothing of it is valid here")
		return
	}
	id := w.idOf("automod_rule", r.Key)
	encoded, _ := json.Marshal(settings) // plain data can't fail
	w.addRow(importdb.AutoModRules, location, KindAutoModRule, r.Key, id, nil /* changes */, w.optionalID("community", r.Community), new(string(encoded)))
	w.mirror("settings", id, uncounted, importdb.AutoModSettings{ID: id, AutoModSettings: settings})
}

package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errTooManyOverrides = protocol.Invalid([]protocol.FieldError{
	{Field: "overwrites", Rule: "arrayMaxSize", Message: "a channel or category can have at most 1000 overwrites"},
})

func (s *State) mergeOverrides(t turn.Turn, req protocol.ChangeOverrides) (turn.Outcome, error) {
	c, _ := s.channelByID(req.ID)
	list, preset, err := s.merged(s.effectiveOverrides(c), req.Overrides)
	if err != nil {
		return turn.Outcome{}, err
	}
	t.Caller.UsesFlags = false // the list is complete
	return s.setOverrides(t, protocol.SetOverrides{ID: req.ID, Preset: preset, Overrides: &list, IncludesView: req.IncludesView})
}

func (s *State) mergeCategoryOverrides(t turn.Turn, req protocol.ChangeCategoryOverrides) (turn.Outcome, error) {
	list, preset, err := s.merged(s.overridesOfCategory(req.ID), req.Overrides)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.setCategoryOverrides(t, protocol.SetCategoryOverrides{ID: req.ID, Preset: preset, Overrides: &list})
}

// merged returns the overrides with some entries replaced, and the preset that describes them.
func (s *State) merged(o *rules.Overrides, entries []protocol.Override) (list []protocol.Override, preset string, err error) {
	if err := s.checkOverrides(entries); err != nil {
		return nil, "", err
	}
	list = o.With(entries...).List()
	if len(list) == 0 {
		return list, protocol.PresetNormal, nil
	}
	return list, protocol.PresetCustom, nil
}

package protocol

import "slices"

// A Split is an action that was split from an older one, its parent. A role that has the parent has the split too,
// unless somebody who knew of the split has withheld it. So a new action changes nothing for existing roles and programs.
type Split struct {
	Action, Parent Action
	// Generation is the set of splits that appeared together. A program that names one of them knows them all.
	Generation ActionSet
}

// splits has one list for each generation. Later actions need a new list. A parent must not be a split itself.
var splits = slices.Concat(
	generation([]Split{ // those of Semaphore Chat 0.9
		{Action: ActionManageEmojis, Parent: ActionUpdateCommunity},
		{Action: ActionCreateSoundboardSound, Parent: ActionUpdateChannel},
		{Action: ActionDeleteSoundboardSound, Parent: ActionUpdateChannel},
		{Action: ActionReadSoundboardSound, Parent: ActionJoinChannel},
		{Action: ActionAttachFiles, Parent: ActionCreateMessage},
		{Action: ActionSpeak, Parent: ActionJoinChannel},
		{Action: ActionVideo, Parent: ActionJoinChannel},
		{Action: ActionScreenShare, Parent: ActionJoinChannel},
		{Action: ActionManageChannelPermissions, Parent: ActionUpdateChannel},
		{Action: ActionManageWebhooks, Parent: ActionUpdateChannel},
	}),
	generation([]Split{
		{Action: ActionMentionEveryone, Parent: ActionCreateMessage},
		{Action: ActionChangeNickname, Parent: ActionCreateMessage},
		{Action: ActionManageNicknames, Parent: ActionUpdateMember},
		{Action: ActionEmbedLinks, Parent: ActionCreateMessage},
		{Action: ActionCreatePoll, Parent: ActionCreateMessage},
		{Action: ActionManageThreads, Parent: ActionDeleteAnyMessage},
		{Action: ActionMoveParticipant, Parent: ActionMuteParticipant},
	}),
	generation([]Split{{Action: ActionReplyInThreads, Parent: ActionCreateMessage}}),
	generation([]Split{
		{Action: ActionCreateEvents, Parent: ActionUpdateChannel},
		{Action: ActionManageEvents, Parent: ActionUpdateChannel},
	}),
)

func generation(list []Split) []Split {
	var all ActionSet
	for _, s := range list {
		all = all.Union(setOf(s.Action))
	}
	for i := range list {
		list[i].Generation = all
	}
	return list
}

// Splits returns all splits, in the order of the constants. Callers must not change the list.
func Splits() []Split { return splits }

// WithSplits returns the set with the splits of all its actions.
func (s ActionSet) WithSplits() ActionSet {
	for _, split := range splits {
		if s.Has(split.Parent) {
			s = s.Union(setOf(split.Action))
		}
	}
	return s
}

// WithoutSplits returns the names that are not those of splits, in the same order. It never returns nil. Only these
// are stored in role.actions.
func WithoutSplits(names []string) []string {
	return slices.DeleteFunc(append([]string{}, names...), func(name string) bool {
		return slices.ContainsFunc(splits, func(s Split) bool { return s.Action.String() == name })
	})
}

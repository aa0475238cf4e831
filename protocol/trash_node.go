package protocol

import "slices"

// TrashGrant says which items the caller may see and restore.
type TrashGrant struct {
	Kinds      []TrashKind               `json:"k"` // outside of channels
	InChannels map[TrashKind][]ChannelID `json:"c"`
	Audit      *AuditGrant               `json:"a"`
	Protected  []string                  `json:"p"` // for undoing: the roles and channels that the caller can't take from anyone
	IsOwner    bool                      `json:"o"`
	MayTimeOut bool                      `json:"t"`
}

// IsEmpty reports whether the caller may see no items.
func (g *TrashGrant) IsEmpty() bool { return len(g.Kinds)+len(g.InChannels) == 0 }

// Includes reports whether the caller may restore the items of a kind that are outside of channels.
func (g *TrashGrant) Includes(kind TrashKind) bool { return slices.Contains(g.Kinds, kind) }

// IncludesItem takes the zero channel for an item outside of channels.
func (g *TrashGrant) IncludesItem(kind TrashKind, channel ChannelID, isChannelDeleted bool) bool {
	switch {
	case channel.IsZero():
		return g.Includes(kind)
	case isChannelDeleted: // the item returns to the deleted channel, so the two can be restored in any order
		return g.Includes(kind) && g.Includes(TrashedChannel)
	}
	return slices.Contains(g.InChannels[kind], channel)
}

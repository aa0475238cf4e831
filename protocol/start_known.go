package protocol

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
)

// minKnownChannels is the number of channels from which storing their lists pays.
const minKnownChannels = 20

// StartDigests identify the two long lists of a Start. A list is empty if the request has named its digest.
type StartDigests struct {
	Channels    string `json:"channels"`    // of all communities, without the fields of ChannelState
	Permissions string `json:"permissions"` // of the channels in Screen.Permissions

	States [][]ChannelState `json:"states,omitempty"` // in place of the channels: a list for each community, in their order
}

// ChannelState is the part of a StartChannel that changes often.
type ChannelState struct {
	Unread   int     `json:"unread"`
	Mentions int     `json:"mentions"`
	Level    *string `json:"level" enum:"all,mentions,none"`
}

// OmitKnown empties the lists that the client has stored. Their IDs don't compress, so they are most of the reply's bytes.
func (s *Start) OmitKnown(request GetStart) {
	if s.Screen == nil {
		return
	}
	channels, states, count := make([][]*Channel, len(s.Communities)), make([][]ChannelState, len(s.Communities)), 0
	for i := range s.Communities {
		list := s.Communities[i].Channels
		count += len(list)
		for j := range list {
			channels[i] = append(channels[i], &list[j].Channel)
			states[i] = append(states[i], ChannelState{list[j].Unread, list[j].Mentions, list[j].Level})
		}
	}
	if count < minKnownChannels {
		return
	}
	s.Digests = &StartDigests{Channels: digestOfJSON(channels)}
	if s.Digests.Channels == request.KnownChannels {
		s.Digests.States = states
		for i := range s.Communities {
			s.Communities[i].Channels = s.Communities[i].Channels[:0] // null stays null
		}
	}
	if s.Screen.Permissions == nil {
		return
	}
	permissions := *s.Screen.Permissions // the community's actor may share it
	s.Digests.Permissions = digestOfJSON(permissions.Channels)
	if s.Digests.Permissions == request.KnownPermissions {
		permissions.Channels = []ChannelPermissions{}
		s.Screen.Permissions = &permissions
	}
}

func digestOfJSON(list any) string {
	hash := sha256.New()
	_ = json.NewEncoder(hash).Encode(list) // cannot fail for these types
	return base64.RawURLEncoding.EncodeToString(hash.Sum(nil)[:16])
}

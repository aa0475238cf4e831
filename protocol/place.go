package protocol

// Place is a channel or a direct message group. Only one of the fields is set. If neither is, the Place means "none".
type Place struct {
	Channel ChannelID `json:"c" cbor:"c,omitzero"`
	Group   GroupID   `json:"g" cbor:"g,omitzero"`
}

// InChannel returns the place of a channel.
func InChannel(id ChannelID) Place { return Place{Channel: id} }

// InGroup returns the place of a direct message group.
func InGroup(id GroupID) Place { return Place{Group: id} }

// IsZero reports whether the place is the zero Place.
func (p Place) IsZero() bool { return p == Place{} }

// ID returns the id of the channel or group.
func (p Place) ID() AnyID {
	if !p.Group.IsZero() {
		return AnyID(p.Group)
	}
	return AnyID(p.Channel)
}

// Kind returns the kind of actor that owns the conversation.
func (p Place) Kind() Kind {
	if !p.Group.IsZero() {
		return KindDM
	}
	return KindChannel
}

// Topic returns the topic of the users who receive the conversation's events.
func (p Place) Topic() Topic {
	if !p.Group.IsZero() {
		return GroupTopic(p.Group)
	}
	return ChannelTopic(p.Channel)
}

// Place returns the channel or group of a topic, or the zero Place for any other topic.
func (t Topic) Place() Place {
	switch t.Kind {
	case TopicKindChannel:
		return InChannel(ChannelID(t.ID))
	case TopicKindGroup:
		return InGroup(GroupID(t.ID))
	default:
		return Place{}
	}
}

// Place returns where the message was written.
func (m *Message) Place() Place {
	place, _ := PlaceOf(m.ChannelID, m.DirectMessageGroupID) // cannot fail: exactly one of the two pointers is set
	return place
}

// String returns the form of the native protocol: "channel:<uuid>" or "dm:<uuid>".
func (p Place) String() string { return p.Topic().String() }

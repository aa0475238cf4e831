package community

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// This file finds who gets the events about a channel itself.

func (s *State) channelEvent(event protocol.EventType[protocol.ChannelChanged], c protocol.Channel) protocol.Event {
	return s.toViewersOf(c, event.With(protocol.ChannelChanged{CommunityID: s.id, Channel: c}))
}

// toViewersOf addresses an event to all members of the community. For a private or hidden channel, it goes only to its
// topic and to its observers. An observer sees the channel in their list, but their sockets are not in its topic.
func (s *State) toViewersOf(c protocol.Channel, e protocol.Event) protocol.Event {
	e = s.toMembers(e)
	if s.isRestricted(c) {
		e.Topics = append([]protocol.Topic{protocol.ChannelTopic(c.ID)}, s.observerTopics(c)...)
	}
	return e
}

// maxObservers limits how many observers get an event. The others see a change when they reload their channels.
const maxObservers = 1024

// observerTopics returns the topics of the observers of a channel.
func (s *State) observerTopics(c protocol.Channel) []protocol.Topic {
	if !s.readingNeedsJoining(c) {
		return s.topicsOfPossibleObservers(func(u protocol.UserID) bool { return s.observes(u, c) })
	}
	var topics []protocol.Topic // here any member can be an observer
	unseen := sightFacts{channels: make([]channelFacts, 1)}
	for _, g := range s.compareSight(unseen, s.sightFacts([]protocol.ChannelID{c.ID}), anyRoles) {
		if g.after[0] == listed {
			for _, u := range g.users[:min(len(g.users), maxObservers)] {
				topics = append(topics, protocol.UserTopic(u))
			}
		}
	}
	return topics
}

func (s *State) topicsOfPossibleObservers(matches func(protocol.UserID) bool) []protocol.Topic {
	var topics []protocol.Topic
	add := func(u protocol.UserID) {
		if len(topics) < maxObservers && matches(u) {
			topics = append(topics, protocol.UserTopic(u))
		}
	}
	for _, u := range s.roster.possibleObservers() {
		add(u)
	}
	for u := range s.instanceOwners {
		add(u)
	}
	return rules.Distinct(topics)
}

func (s *State) observes(user protocol.UserID, c protocol.Channel) bool {
	return sightOf(s.member(user), s.channelFor(c, user)) == listed
}

// possibleObservers returns the members whose roles can list a channel without reading it, or read the moderation log.
// Usually they are few.
func (r *roster) possibleObservers() []protocol.UserID {
	if r.observers != nil {
		return r.observers
	}
	r.observers = []protocol.UserID{}
	for u, set := range r.members {
		has := set.actions.Has
		listsOnly := has(protocol.ActionReadChannel) && !has(protocol.ActionReadMessage)
		if listsOnly || has(protocol.ActionUpdateChannel) || has(protocol.ActionViewModerationLogs) {
			r.observers = append(r.observers, u)
		}
	}
	return r.observers
}

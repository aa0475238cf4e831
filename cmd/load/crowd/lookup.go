package crowd

import (
	"bytes"
	"maps"
	"slices"
	"strings"
)

// knowledge is a set of things that the client knows about a user, or has requested.
type knowledge uint8

const (
	profile knowledge = 1 << iota
	nickname
	roles

	everything = profile | nickname | roles
)

// keepSender stores what an event says about its user. The caller holds mu.
func (p *Person) keepSender(user string, frame []byte) {
	if _, sender, found := bytes.Cut(frame, []byte(`"sender":{`)); found && bytes.Contains(sender, []byte(`"member":{`)) {
		p.known[user] = everything
	} else if found {
		p.known[user] |= profile
	}
}

// need requests what the client lacks to show a user. The caller holds mu.
func (p *Person) need(user string, what knowledge) {
	if what &^= p.known[user] | p.unneeded; user != "" && what != 0 {
		p.known[user] |= what
		p.missing[user] |= what
		p.userLookups.trigger()
	}
}

func (p *Person) lookUpUsers() {
	p.mu.Lock()
	missing := maps.Clone(p.missing)
	clear(p.missing)
	p.mu.Unlock()
	lacking := func(what knowledge) [][]string {
		const perRequest = 100
		users := slices.DeleteFunc(slices.Collect(maps.Keys(missing)), func(user string) bool { return missing[user]&what == 0 })
		return slices.Collect(slices.Chunk(users, perRequest))
	}
	for _, ids := range lacking(profile) {
		_, _ = p.socket.request("user.multi", fields{"userIds": strings.Join(ids, ",")})
	}
	for _, ids := range lacking(nickname) {
		_, _ = p.socket.request("nickname.list", fields{"communityId": p.visit.Community, "userIds": strings.Join(ids, ",")})
	}
	for _, ids := range lacking(roles) {
		_, _ = p.socket.request("role.ofMembers", fields{"communityId": p.visit.Community, "userIds": ids})
	}
}

// KnowEveryone makes the person look no one up, as if the tab had been open since all members last wrote.
func (p *Person) KnowEveryone() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.unneeded = everything
}

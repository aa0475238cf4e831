package servertest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// watchedCommunity is a community on the server, and the test's own record of what decides about its channels.
type watchedCommunity struct {
	t       *testing.T
	stage   *stage
	browser *pushBrowser // of the member without sockets
	id      string
	step    int // the number of the change; texts that are sent after it contain the number

	author    load.API // an instance owner outside the community, who writes everywhere
	authorID  string
	showcase  string          // a published channel in the author's own community
	manager   *load.Owner     // an instance owner, who makes the changes and is in every private channel
	witnesses []*nativeClient // the manager's sockets, one on each node

	roles      []*watchedRole   // the first one is Member
	members    []*watchedMember // the people
	bot        *watchedBot
	categories []*watchedCategory
	channels   []*watchedChannel

	gains, losses int // how often a member has gained or lost the permission to read a channel
}

type watchedRole struct {
	id, name string
	actions  []string
}

type watchedMember struct {
	id, name, token string
	node            *node
	roles           map[*watchedRole]bool
	sockets         *memberSockets // nil for the member who gets pushes
	feed            protocol.CalendarFeed
}

type watchedCategory struct {
	id, name  string
	overrides []protocol.Override
}

type watchedChannel struct {
	id, name  string
	isVoice   bool
	isPrivate bool
	entered   map[*watchedMember]bool
	category  *watchedCategory
	overrides []protocol.Override

	event string // scheduled in a voice channel
	file  string // the event's cover, or the picture of message

	// Only text channels have these.
	message          string                    // a pinned message with a thread
	poll             string                    // in which the author has voted
	forward, pointer string                    // messages in the showcase
	restrictedNews   []string                  // written while the channel was hidden from someone
	links            map[*watchedMember]string // signed links to the picture, from when the members could read it
	position         streamPosition
}

// secret is the word that every message and event of the channel contains, and nothing else does.
func (ch *watchedChannel) secret() string { return "secret" + ch.name }

// sight is what the rule allows a member to learn of a channel.
type sight struct {
	lists, views, reads bool
	isOpen              bool // neither private nor hidden from anyone, so all members get the events about its settings
}

// isAware reports whether events may tell the member that the channel exists.
func (s sight) isAware() bool { return s.lists || s.reads || s.isOpen }

type memberAndChannel struct {
	member  *watchedMember
	channel *watchedChannel
}

type sights map[memberAndChannel]sight

// sights asks package rules about every member and channel.
func (c *watchedCommunity) sights() sights {
	all := sights{}
	for _, m := range c.subjects() {
		for _, ch := range c.channels {
			member := m.standing()
			channel := rules.Channel{Private: ch.isPrivate, OpenRoles: member.Roles, Overrides: rules.NewOverrides(ch.overrides)}
			if ch.entered[m] {
				channel.Listing = rules.Listed
			}
			actions := rules.ChannelActions(member, channel)
			all[memberAndChannel{m, ch}] = sight{
				lists: rules.ListsChannel(member, channel), views: actions.Has(protocol.ActionReadChannel),
				reads: actions.Has(protocol.ActionReadMessage), isOpen: !channel.Private && !channel.Overrides.Hide(),
			}
		}
	}
	return all
}

// standing returns a member as package rules sees them.
func (m *watchedMember) standing() rules.Member {
	member := rules.Member{User: parsedID[protocol.UserID](m.id), Joined: true}
	for role, isAssigned := range m.roles {
		if isAssigned {
			member.Roles = append(member.Roles, parsedID[protocol.RoleID](role.id))
			member.RoleActions = member.RoleActions.Union(protocol.ParseActionSet(role.actions))
		}
	}
	return member
}

func parsedID[ID protocol.TypedID](text string) ID {
	id, err := protocol.ParseID[ID](text)
	if err != nil {
		panic(err)
	}
	return id
}

// newWatchedCommunity creates a community in which everyone sees everything, and has written in each text channel.
func newWatchedCommunity(t *testing.T, stage *stage, browser *pushBrowser) *watchedCommunity {
	t.Helper()
	c := &watchedCommunity{t: t, stage: stage, browser: browser, manager: stage.newOwner(t)}
	author := stage.newOwner(t)
	c.id, c.author, c.authorID = c.manager.Community, stage.nodes[1].api().WithToken(author.Token), author.UserID
	c.manage("DELETE", "/api/channels/"+c.manager.General, nil, nil)
	c.showcase = author.General
	stage.publishAll(t, c.showcase)
	c.createRoles()
	for i, name := range []string{"ada", "ben", "cleo", "dev"} {
		c.addMember(name, stage.nodes[i%2])
	}
	c.addBot()
	for _, name := range []string{"shelfone", "shelftwo"} {
		var created struct{ ID string }
		c.manage("POST", "/api/categories/community/"+c.id, map[string]any{"name": name}, &created)
		c.categories = append(c.categories, &watchedCategory{id: created.ID, name: name})
	}
	c.createChannel("quay", protocol.ChannelText, nil)
	c.createChannel("dock", protocol.ChannelText, c.categories[0])
	c.createChannel("radio", protocol.ChannelVoice, c.categories[0])
	for _, m := range c.members {
		c.leaveTraces(m)
	}
	for _, n := range stage.nodes {
		witness := dialNative(t, n, c.manager.Token)
		witness.awaitEvent("ready")
		c.witnesses = append(c.witnesses, witness)
	}
	c.causeEvents() // so that there are notifications and a call before the first change
	browser.subscribe(&socketClient{t: t, name: "ada", api: c.members[0].api()})
	for _, m := range c.members[1:] {
		m.sockets = c.connect(m)
	}
	c.bot.connect(c)
	return c
}

func (m *watchedMember) api() load.API { return m.node.api().WithToken(m.token) }

func (c *watchedCommunity) call(api load.API, method, path string, body, reply any) {
	c.t.Helper()
	if err := api.Call(within(c.t), method, path, body, reply); err != nil {
		c.t.Fatal(err)
	}
}

// manage sends a request as the manager, to the nodes in turn.
func (c *watchedCommunity) manage(method, path string, body, reply any) {
	c.t.Helper()
	c.call(c.stage.nodes[c.step%2].api().WithToken(c.manager.Token), method, path, body, reply)
}

func (c *watchedCommunity) rolesPath() string { return "/api/roles/community/" + c.id }

func (c *watchedCommunity) createRoles() {
	var list protocol.CommunityRoles
	c.manage("GET", c.rolesPath(), nil, &list)
	member := list.Roles[slices.IndexFunc(list.Roles, func(r protocol.Role) bool { return r.Name == "Member" })]
	c.roles = []*watchedRole{{member.ID.String(), member.Name, member.Actions}}
	for _, name := range []string{"crew", "guests"} {
		role := &watchedRole{name: name, actions: []string{"READ_COMMUNITY", "VIEW_MODERATION_LOGS"}}
		var created struct{ ID string }
		c.manage("POST", c.rolesPath(), map[string]any{"name": name, "actions": role.actions}, &created)
		role.id, c.roles = created.ID, append(c.roles, role)
	}
}

// addMember adds a user with the role Member. All but the first also get one of the other roles.
func (c *watchedCommunity) addMember(name string, n *node) {
	id := newID()
	c.stage.exec(c.t, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, $3)`, id, unique(name), c.stage.hash)
	m := &watchedMember{id: id.String(), name: name, token: c.stage.token(c.t, id, newID()), node: n, roles: map[*watchedRole]bool{c.roles[0]: true}}
	c.manage("POST", "/api/membership", map[string]any{"userId": m.id, "communityId": c.id}, nil)
	if len(c.members) > 0 {
		c.toggleRole(m, c.roles[1+len(c.members)%2])
	}
	c.call(m.api(), "POST", "/api/calendar-feed", nil, &m.feed)
	c.members = append(c.members, m)
}

// createChannel creates a channel. A text channel gets a pinned message with a picture and a thread.
func (c *watchedCommunity) createChannel(name, channelType string, category *watchedCategory) {
	ch := &watchedChannel{
		name: name + newID().String()[:8], isVoice: channelType == protocol.ChannelVoice, category: category, links: map[*watchedMember]string{},
	}
	body := map[string]any{"communityId": c.id, "name": ch.name, "type": channelType, "isPrivate": false}
	if category != nil {
		body["categoryId"], ch.overrides = category.id, category.overrides
	}
	var created struct{ ID string }
	c.manage("POST", "/api/channels", body, &created)
	ch.id, c.channels = created.ID, append(c.channels, ch)
	if ch.isVoice {
		c.scheduleEvent(ch)
		return
	}
	c.call(c.author, "POST", "/api/messages", load.MessageBody(ch.id, "treasure "+ch.secret()), &created)
	ch.message = created.ID
	fields := map[string]any{"resourceType": "MESSAGE_ATTACHMENT", "resourceId": ch.message}
	ch.file = uploader{c.t, c.stage.nodes[0], c.author.Token}.mustUpload(ch.secret()+".png", "image/png", pixel, fields).ID.String()
	c.call(c.author, "POST", "/api/messages/"+ch.message+"/attachments", map[string]any{"fileId": ch.file}, nil)
	c.call(c.author, "POST", "/api/moderation/pin/"+ch.message, map[string]any{}, nil)
	c.call(c.author, "PATCH", "/api/threads/"+ch.message, map[string]any{"name": "Map"}, nil)
	c.reply(c.author, ch, "reply "+ch.secret())
	poll := map[string]any{"channelId": ch.id, "question": ch.secret(), "answers": []protocol.PollAnswer{{Text: "Yes"}}}
	c.call(c.author, "POST", "/api/polls", poll, &created)
	ch.poll = created.ID
	c.call(c.author, "PUT", "/api/polls/"+ch.poll+"/vote", map[string]any{"answers": []int{0}}, nil)
	c.expose(ch)
}

func (c *watchedCommunity) reply(api load.API, ch *watchedChannel, text string) {
	c.t.Helper()
	body := map[string]any{"parentMessageId": ch.message, "attachments": []string{}, "spans": []map[string]string{{"type": "PLAINTEXT", "text": text}}}
	c.call(api, "POST", "/api/threads/"+ch.message+"/replies", body, nil)
}

// leaveTraces has a member write in each text channel, for the export, and sign a link to its picture.
func (c *watchedCommunity) leaveTraces(m *watchedMember) {
	for _, ch := range c.textChannels() {
		c.call(m.api(), "POST", "/api/messages", load.MessageBody(ch.id, fmt.Sprint(m.name, " wrote ", ch.secret())), nil)
		c.call(m.api(), "PUT", "/api/saved-messages/"+ch.message, map[string]any{}, nil)
		var link protocol.SignedURL
		c.call(m.api(), "GET", "/api/file/"+ch.file+"/signed-url", nil, &link)
		ch.links[m] = link.URL
	}
}

func (c *watchedCommunity) textChannels() []*watchedChannel {
	return slices.DeleteFunc(slices.Clone(c.channels), func(ch *watchedChannel) bool { return ch.isVoice })
}

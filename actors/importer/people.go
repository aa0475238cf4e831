package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// Limits of names and texts, in characters.
const (
	maxUsername    = 32
	maxDisplayName = 32
	maxNickname    = 32
	maxName        = 100
	maxAlias       = 50
	maxAbout       = 4000
)

// cleanName removes invisible characters from a name, and shortens it to limit characters. If nothing remains, it
// returns fallback. If it shortens the name, it appends a note for the report to changes.
func cleanName(name string, limit int, fallback string, changes *[]string) *string {
	clean := names.Clean(storableText(name)) // storableText removes NUL bytes and replaces invalid UTF-8
	if runes := []rune(clean); len(runes) > limit {
		clean = strings.TrimSpace(string(runes[:limit]))
		*changes = append(*changes, "its name is too long: shortened")
	}
	if clean == "" {
		clean = fallback
	}
	return &clean
}

// optionalText shortens a text to limit characters. It returns nil, which is stored as NULL, if the text is empty.
// If it shortens the text, it appends a note about the field with this name to changes.
func optionalText(field, text string, limit int, changes *[]string) *string {
	text = storableText(text)
	if runes := []rune(text); len(runes) > limit {
		text = string(runes[:limit])
		addChange(changes, "its "+field+" is too long: shortened")
	}
	if text == "" {
		return nil
	}
	return &text
}

// placeholderSuffix ends the usernames of placeholders, so that the names stay free for people who register.
const placeholderSuffix = "-imported"

// Names in the report for rows that are not records themselves, such as the roles that come with a community.
const (
	kindNickname           Kind = "nicknames"
	kindAssignment         Kind = "roles of users"
	kindAliasMember        Kind = "members of groups of users"
	kindConversationMember Kind = "members of direct conversations"
)

// The functions below queue rows with these two methods, which return false if the row was already added:
//
//	addRow(table, location, kind, key, id, changes, columns...)
//	addRowWithoutKey(table, location, kind, id, columns...)     if the export has no key for the row, as for a membership
//
// changes are notes for the report on how the record was repaired. columns are the values after the id, in the order of
// persistence/importdb/schema.go. Each is a *string, and nil is NULL.
//
// idOf derives an id from a table name and keys. optionalID returns such an id as a column value: nil for an empty key.

// addUser adds a user as a placeholder.
func (w *recordWriter) addUser(location string, u User) error {
	id := w.idOf("app_user", u.Key)
	var changes []string
	maxLength, fallback := maxUsername-len(placeholderSuffix), id.String()[:8]
	username := cmp.Or(names.ToUsername(protocol.Truncate(u.Username, maxKey), maxLength), fallback) + placeholderSuffix
	display := cleanName(cmp.Or(u.DisplayName, u.Username), maxDisplayName, username, &changes)
	about, createdAt := optionalText("description", u.About, maxAbout, &changes), w.creationTime(u.CreatedAt, &changes)
	added := w.addRow(importdb.Users, location, KindUser, u.Key, id, changes,
		&username,
		nil,                    // email
		new("false"),           // verified
		new(""),                // password
		new(protocol.RoleUser), // role
		createdAt,
		nil, // last seen
		display,
		about,
		nil, // status
		nil, // time of the status
		new(strconv.FormatInt(w.defaults.Quota, 10)),
		new("false"), // banned
		nil,          // time of the ban
		new("true"),  // placeholder
	)
	if !added || !w.needsAvatar(u) {
		return nil
	}
	file, hasContent, err := w.addAvatar(location, *u.Avatar, u.Key,
		fileMetadata{resource: protocol.FileUserAvatar, user: new(id.String())})
	if err != nil || !hasContent { // if the export lacks the picture, the user gets no avatar
		return err
	}
	// The user and the file refer to each other. So w.flush first stores both rows, and then sets the avatar.
	w.userLinks = append(w.userLinks, importdb.UserLinks{User: protocol.UserID(id), Avatar: file})
	return nil
}

// needsAvatar is false for a placeholder that was claimed or erased.
func (w *recordWriter) needsAvatar(u User) bool {
	user := w.userOf(u.Key)
	return u.Avatar != nil && user == protocol.UserID(w.idOf("app_user", u.Key)) && !w.erased[user]
}

// addCommunity adds a community with the roles that every new one gets.
func (w *recordWriter) addCommunity(location string, c Community) error {
	id := w.idOf("community", c.Key)
	var changes []string
	name := cleanName(c.Name, maxName, "Community", &changes)
	description, createdAt := optionalText("description", c.Description, maxAbout, &changes), w.creationTime(c.CreatedAt, &changes)
	if !w.addRow(importdb.Communities, location, KindCommunity, c.Key, id, changes,
		name, createdAt, description, new(c.notificationLevel())) {
		return nil
	}
	if _, isRemote := w.source.(Remote); isRemote {
		w.queueUpdate(fromDiscord(id))
	}
	for _, role := range rules.DefaultCommunityRoles(0 /* creation time, not used here */) {
		w.addRowWithoutKey(importdb.Roles, location, KindRole, w.roleOf(c.Key, role.Kind),
			&role.Name, new(id.String()), new("true") /* default role */, new("{"+strings.Join(protocol.WithoutSplits(role.Actions), ",")+"}"), createdAt,
			new(string(role.Kind)))
	}
	for _, owner := range w.defaults.Owners { // owners of this instance: somebody must be able to manage the community
		w.addMembership(location, c.Key, protocol.AnyID(owner), protocol.RoleCommunityAdmin, time.Time{} /* joins now */)
	}
	if c.Avatar == nil {
		return nil
	}
	file, hasContent, err := w.addAvatar(location, *c.Avatar, c.Key,
		fileMetadata{resource: protocol.FileCommunityAvatar, community: new(id.String())})
	if err != nil || !hasContent {
		return err
	}
	w.communityLinks = append(w.communityLinks, importdb.CommunityLinks{Community: protocol.CommunityID(id), Avatar: file})
	return nil
}

// roleKeys are the keys from which the ids of default roles derive. They must not change, or importing again would not
// find the roles of an earlier import.
var roleKeys = map[protocol.RoleKind]Key{
	protocol.RoleCommunityAdmin: "Community Admin", protocol.RoleModerator: "Moderator", protocol.RoleMember: "Member",
}

// roleOf returns the id of a default role of a community.
func (w *recordWriter) roleOf(community Key, kind protocol.RoleKind) protocol.AnyID {
	return protocol.AnyID(IDs(w.source.Origin()).DefaultRole(community, kind))
}

func (w *recordWriter) addMember(location string, m Member) {
	user := w.idOf("app_user", m.User)
	if m.Details != nil {
		w.mirrorMember(m)
		m.Roles = nil
	}
	if w.erased[w.userOf(m.User)] || !w.mayJoin(location, KindMember, user) {
		return
	}
	w.addMembership(location, m.Community, user, protocol.RoleMember, m.JoinedAt)
	var changes []string
	if nickname := cleanName(m.Nickname, maxNickname, "" /* none */, &changes); names.Visible(*nickname) {
		w.addSetting(importdb.Nicknames, location, kindNickname, w.membershipOf(m.Community, user), changes,
			nickname, new(fulltext.FoldName(*nickname)))
	}
	w.assignRoles(location, m)
}

func (w *recordWriter) membershipOf(community Key, user protocol.AnyID) protocol.AnyID {
	return w.idOf("membership", community, Key(user.String()))
}

// mayJoin reports whether the import may give a user a new membership. If not, it reports the membership as left out.
//
// w.communityClaims has the placeholders that were claimed with a link from someone other than an instance owner.
// Its creator may have given the link to the wrong person. So later imports give these users no new memberships.
func (w *recordWriter) mayJoin(location string, kind Kind, user protocol.AnyID) bool {
	if w.communityClaims[user] {
		w.LeaveOut(location, kind, "this user's claim link was not created by an owner: nothing new is added")
		return false
	}
	return true
}

// addMembership makes a placeholder, or an owner of the instance, a member of a community with a default role.
func (w *recordWriter) addMembership(location string, community Key, user protocol.AnyID, role protocol.RoleKind,
	joinedAt time.Time) {
	id := w.membershipOf(community, user)
	account := new(w.currentAccount(user).String()) // the user, or the account that has claimed this placeholder
	// Do not use optionalID here. It returns nil for an empty key, and the role would then apply to the whole instance.
	communityID := new(w.idOf("community", community).String())
	if !w.addRowWithoutKey(importdb.Members, location, KindMember, id,
		w.timeOrImportStart(joinedAt), account, communityID) {
		return
	}
	w.addRowWithoutKey(importdb.RoleAssignments, location, kindAssignment,
		w.idOf("role_assignment", community, Key(user.String())),
		account, communityID, new(w.roleOf(community, role).String()))
}

func (w *recordWriter) addAliasGroup(location string, g AliasGroup) {
	id := w.idOf("alias_group", g.Key)
	name := cmp.Or(names.ToGroupName(protocol.Truncate(g.Name, maxKey), maxAlias), "group-"+id.String()[:8])
	var changes []string
	if name != g.Name {
		changes = append(changes, "its name is not valid here: changed")
	}
	if !w.addRow(importdb.AliasGroups, location, KindAliasGroup, g.Key, id, changes,
		&name, w.optionalID("community", g.Community), w.timeOrImportStart(time.Time{} /* unknown */)) {
		return
	}
	for _, member := range g.Members {
		w.addRowWithoutKey(importdb.AliasMembers, location, kindAliasMember,
			w.idOf("alias_group_member", g.Key, member), new(id.String()), w.optionalID("app_user", member))
	}
}

// addConversation adds a direct conversation with its members. A member's key is empty if the export does not say who it
// is. The row of such a member is refused when it is stored, and the report says so.
func (w *recordWriter) addConversation(location string, c Conversation) {
	members := slices.Clone(c.Members)
	slices.Sort(members)
	members = slices.Compact(members) // a conversation with oneself may have the user twice
	isGroup := len(members) > 2       // even if the import leaves out some of them
	members = slices.DeleteFunc(members,
		func(m Key) bool { return !w.mayJoin(location, kindConversationMember, w.idOf("app_user", m)) })
	members = slices.CompactFunc(members, func(a, b Key) bool { // one account may have claimed both placeholders
		return a != "" && b != "" && *w.optionalID("app_user", a) == *w.optionalID("app_user", b)
	})
	id := w.idOf("direct_message_group", c.Key)
	// The server finds the conversation of two users by two columns: the lower and the higher user id.
	// If one of the users may not join, both columns stay NULL. Their future messages then go to a new conversation.
	var low, high *string
	hasTwoKnownUsers := len(members) == 2 && !slices.Contains(members, "")
	if !isGroup && hasTwoKnownUsers {
		low, high = w.optionalID("app_user", members[0]), w.optionalID("app_user", members[1])
		if *low > *high {
			low, high = high, low
		}
	}
	var changes []string
	name, createdAt := optionalText("name", c.Name, maxName, &changes), w.creationTime(c.CreatedAt, &changes)
	if !w.addRow(importdb.Groups, location, KindConversation, c.Key, id, changes,
		name, createdAt, new(strconv.FormatBool(isGroup)), low, high) {
		return
	}
	for _, member := range members {
		w.addRowWithoutKey(importdb.GroupMembers, location, kindConversationMember,
			w.idOf("direct_message_group_member", c.Key, member),
			new(id.String()), w.optionalID("app_user", member), createdAt)
	}
}

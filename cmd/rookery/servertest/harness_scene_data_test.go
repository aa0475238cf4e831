package servertest

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

// addUser adds a user of the instance with a name and a unique username.
func (s *scene) addUser(name, role string) protocol.AnyID {
	id := newID()
	username := name + "-" + id.String()[:18]
	folded, parts := foldedNames(username, name)
	s.insert("app_user", "id,username,display_name,password_hash,role,folded_name,name_parts",
		id, username, name, s.stage.hash, role, folded, parts)
	s.vars[name+".name"] = username
	return s.setVar(name, id)
}

// foldedNames returns the columns for searching a user. Without them, the server would update each user.
func foldedNames(username, displayName string) (folded string, parts []int32) {
	folded, display := fulltext.FoldName(username), fulltext.FoldName(displayName)
	parts = fulltext.AppendPieces(fulltext.AppendPieces(nil, folded), display)
	slices.Sort(parts)
	return folded + "\n" + display, slices.Compact(parts)
}

// addUsers adds the caller with two sessions, and the other users of the scene.
func (s *scene) addUsers(t *testing.T) {
	role := protocol.RoleUser
	if s.caller.owner {
		role = protocol.RoleOwner
	}
	for _, name := range []string{"founder", "target", "witness", "silenced", "stranger", "banned", "friend", "asker", "asked", "blocked"} {
		s.addUser(name, protocol.RoleUser)
	}
	s.addUser("owner", protocol.RoleOwner)
	if s.caller.bot {
		s.token = s.addBotUser("me", "founder", true)
	} else {
		s.addUser("me", role)
	}
	me := s.id("me")
	if s.caller.instance != "" {
		s.insertNew("role_assignment", "user_id,role_id", me, s.stage.instanceRoles[s.caller.instance])
	}
	later := time.Now().Add(24 * time.Hour)
	family := newID()
	s.setVar("session", s.insertNew("refresh_token", "user_id,family_id,token_hash,expires_at", me, family, randomHash(), later))
	s.setVar("otherSession", s.insertNew("refresh_token", "user_id,family_id,token_hash,expires_at", me, newID(), randomHash(), later))
	s.insert("reauthentication", "user_id,session_id,expires_at", me, family, later)
	s.insert("two_factor", "user_id,backup_codes", s.id("blocked"), [][]byte{})
	if s.caller != anonymous && !s.caller.bot {
		s.token = s.stage.token(t, me, family)
	}
}

func randomHash() []byte {
	a, b := newID(), newID()
	return append(a[:], b[:]...)
}

// addCommunity adds a community with the default roles and three more, and its members. The founder is its
// admin.
func (s *scene) addCommunity() {
	s.vars["communitySuffix"] = newID().String()[24:]
	c := s.setVar("community", s.insertNew("community", "name", "c-"+s.vars["communitySuffix"]))
	at := time.Now()
	for i, r := range rules.DefaultCommunityRoles(0) {
		id := s.insertNew("role", "name,community_id,is_default,actions,created_at", r.Name, c, true,
			protocol.WithoutSplits(r.Actions), at.Add(time.Duration(i)*time.Millisecond))
		s.setVar("role "+r.Name, id)
	}
	s.vars["memberRole"], s.vars["adminRole"] = s.vars["role Member"], s.vars["role Community Admin"]
	s.vars["moderatorRole"] = s.vars["role Moderator"]
	s.setVar("role", s.insertNew("role", "name,community_id,actions,created_at", "spare", c, []string{"READ_MESSAGE"}, at.Add(time.Second)))
	s.setVar("openRole", s.insertNew("role", "name,community_id,self_assignable,created_at", "open", c, true, at.Add(3*time.Second)))
	s.setVar("given", s.insertNew("role", "name,community_id,actions,created_at", "given", c, []string{"READ_MESSAGE"}, at.Add(2*time.Second)))
	s.addMember("founder", "Community Admin")
	for _, name := range []string{"target", "witness", "silenced"} {
		s.addMember(name, "Member")
	}
	s.insertNew("role_assignment", "user_id,community_id,role_id", s.id("target"), c, s.id("given"))
	if s.caller.community != "" {
		s.addMember("me", s.caller.community)
	}
	s.addBans()
	s.addChannels()
	s.addTrash()
	s.addTrashedAccount()
}

func (s *scene) addTrashedAccount() {
	now, later, name := time.Now(), time.Now().Add(24*time.Hour), "trashed-"+s.vars["communitySuffix"]
	id := s.insertNew("trash_item", "act_id,kind,deleted_at,kept_until", newID(), "ACCOUNT", now, later.AddDate(100, 0, 0))
	s.insert("trash_account", "id,name,deleter_id,deleted_at,kept_until,erases_messages", id, name, s.id("owner"), now, later, false)
	s.insertNew("trash_row", "item_id,source,content", id, "app_user", `{"id":"`+id.String()+`","username":"`+name+`","password_hash":""}`)
	s.setVar("trashedAccount", id)
}

// addTrash adds a deleted channel, an empty item, and a deleted community whose owner is the caller if that is an admin.
func (s *scene) addTrash() {
	now, later, owner := time.Now(), time.Now().Add(24*time.Hour), s.id("founder")
	if s.caller.community == "Community Admin" {
		owner = s.id("me")
	}
	s.setVar("trashedChannel", s.insertNew("channel", "name,community_id,position,deleted_at,kept_until,former_readers",
		"trashed", s.id("community"), 5, now, later, `{"newMembers":true}`))
	s.setVar("trashItem", s.insertNew("trash_item", "act_id,kind,community_id,channel_id,deleted_at,kept_until",
		newID(), protocol.TrashedMessages, s.id("community"), s.id("general"), now, later))
	s.setVar("trashedCommunity", s.insertNew("community", "name,owner_id,deleted_at,kept_until",
		"trashed-"+s.vars["communitySuffix"], owner, now, later))
}

// addBans bans a user and times another one out, and the caller if the persona says so.
func (s *scene) addBans() {
	c := s.id("community")
	s.setVar("ban", s.insertNew("community_ban", "community_id,user_id,moderator_id", c, s.id("banned"), s.id("founder")))
	if s.caller.banned {
		s.insertNew("community_ban", "community_id,user_id,moderator_id", c, s.id("me"), s.id("founder"))
	}
	later := time.Now().Add(time.Hour)
	s.insertNew("community_timeout", "community_id,user_id,moderator_id,expires_at", c, s.id("silenced"), s.id("founder"), later)
	if s.caller.timedOut {
		s.insertNew("community_timeout", "community_id,user_id,moderator_id,expires_at", c, s.id("me"), s.id("founder"), later)
	}
}

// addChannels adds two public channels, the channel "private" with most members, "hidden" without the
// caller, a forum, a voice channel, two empty categories, and an alias group.
func (s *scene) addChannels() {
	c := s.id("community")
	s.setVar("general", s.insertNew("channel", "name,community_id,position", "general", c, 0))
	s.setVar("second", s.insertNew("channel", "name,community_id,position", "second", c, 1))
	s.setVar("private", s.insertNew("channel", "name,community_id,position,is_private", "private", c, 2, true))
	s.setVar("hidden", s.insertNew("channel", "name,community_id,position,is_private", "hidden", c, 3, true))
	s.setVar("forum", s.insertNew("channel", "name,community_id,position,forum", "forum", c, 4, protocol.NewForum()))
	s.setVar("voice", s.insertNew("channel", "name,community_id,position,type", "voice", c, 0, protocol.ChannelVoice))
	s.setVar("category", s.insertNew("category", "name,community_id,position", "first", c, 0))
	s.setVar("lastCategory", s.insertNew("category", "name,community_id,position", "last", c, 1))
	for _, channel := range []string{"private", "hidden"} {
		for _, name := range []string{"founder", "target"} {
			s.insertNew("channel_membership", "user_id,channel_id", s.id(name), s.id(channel))
		}
	}
	if s.caller.community != "" {
		s.insertNew("channel_membership", "user_id,channel_id", s.id("me"), s.id("private"))
	}
	s.insertNew("channel_membership", "user_id,channel_id", s.id("witness"), s.id("private"))
	s.setVar("alias", s.insertNew("alias_group", "name,community_id", "everyone", c))
	s.insertNew("alias_group_member", "alias_group_id,user_id", s.id("alias"), s.id("target"))
}

// addMember makes a user of the scene a member of its community.
func (s *scene) addMember(name, role string) { s.addMemberByID(s.id(name), role) }

func (s *scene) addMemberByID(user protocol.AnyID, role string) {
	s.insertNew("membership", "user_id,community_id", user, s.id("community"))
	s.insertNew("role_assignment", "user_id,community_id,role_id", user, s.id("community"), s.id("role "+role))
}

// addPlaceholder adds a member who has no account, with a link for claiming it.
func (s *scene) addPlaceholder() {
	id := s.setVar("placeholder", newID())
	s.insert("app_user", "id,username,password_hash,placeholder", id, "placeholder-"+id.String()[:18], "", true)
	s.addMember("placeholder", "Member")
	s.vars["claimToken"] = newID().String()
	hash := sha256.Sum256([]byte(s.vars["claimToken"]))
	s.insert("placeholder_claim", "token_hash,user_id,created_by,expires_at", hash[:], id, s.stage.ownerID, time.Now().Add(time.Hour))
}

// addMessages adds messages of the target and of the caller. The caller has some even without being a
// member, as after leaving the community.
func (s *scene) addMessages() {
	seq := map[string]int{}
	message := func(name, channel, author, more string, values ...any) {
		seq[channel]++
		columns := "channel_id,seq,author_id,search_text"
		if more != "" {
			columns += "," + more
		}
		s.setVar(name, s.insertNew("message", columns, append([]any{s.id(channel), seq[channel], s.id(author), name}, values...)...))
	}
	message("message", "general", "target", "reply_count", 2)
	message("own", "general", "me", "")
	message("pinned", "general", "target", "pinned,pinned_at,pinned_by", true, time.Now(), s.id("founder"))
	message("reacted", "general", "target", "")
	for _, read := range []struct { // the authors have read up to their last message
		author, message string
		seq             int // of the message
	}{{"me", "own", 2}, {"target", "reacted", 4}} {
		s.insertNew("read_receipt", "user_id,channel_id,last_read_message_id,last_read_seq,last_read_sent_at",
			s.id(read.author), s.id("general"), s.id(read.message), read.seq, time.Now())
	}
	for name, author := range map[string]string{"post": "target", "ownPost": "me"} { // too old to be unread
		message(name, "forum", author, "sent_at,extra", time.Now().AddDate(0, 0, -1), &protocol.MessageExtra{Thread: &protocol.NamedThread{Name: name}})
	}
	message("confided", "private", "target", "")
	message("clipped", "private", "me", "")
	message("secret", "hidden", "target", "")
	message("reply", "general", "me", "parent_message_id", s.id("message"))
	endsAt := time.Now().Add(time.Hour)
	poll := protocol.Poll{Question: "Lunch?", Answers: []protocol.PollAnswer{{Text: "Yes"}, {Text: "No"}}, EndsAt: protocol.InstantOf(endsAt)}
	message("othersReply", "general", "target", "parent_message_id,extra", s.id("message"), (&protocol.MessageExtra{Poll: &poll}).AppendJSON(nil))
	s.insert("poll", "message_id,ends_at", s.setVar("poll", s.id("othersReply")), endsAt)
	s.insertNew("message_reaction", "message_id,emoji,user_id", s.id("reacted"), "x", s.id("me"))
}

// addDirectMessages adds a group with the caller, a group without the caller, and the caller's conversation
// with the target.
func (s *scene) addDirectMessages() {
	seq := 0
	group := func(name string, members ...string) {
		s.setVar(name, s.insertNew("direct_message_group", "is_group,name", true, name))
		for _, m := range members {
			s.insertNew("direct_message_group_member", "group_id,user_id", s.id(name), s.id(m))
		}
	}
	message := func(name, group, author string) {
		seq++
		s.setVar(name, s.insertNew("message", "direct_message_group_id,seq,author_id,search_text", s.id(group), seq, s.id(author), name))
	}
	group("dm", "me", "target", "witness")
	group("foreignDM", "target", "stranger")
	me, target := s.id("me"), s.id("target")
	if bytes.Compare(me[:], target[:]) > 0 {
		me, target = target, me
	}
	s.setVar("pair", s.insertNew("direct_message_group", "pair_low,pair_high", me, target))
	for _, name := range []string{"me", "target"} {
		s.insertNew("direct_message_group_member", "group_id,user_id", s.id("pair"), s.id(name))
	}
	message("direct", "dm", "target")
	message("ownDirect", "dm", "me")
	message("foreignDirect", "foreignDM", "target")
	s.insertNew("message_reaction", "message_id,emoji,user_id", s.id("direct"), "x", s.id("me"))
}

// addFriends adds a blocked user, a friend, and friend requests from and to the caller.
func (s *scene) addFriends() {
	me := s.id("me")
	s.insertNew("user_block", "blocker_id,blocked_id", me, s.id("blocked"))
	s.setVar("friendship", s.insertNew("friendship", "user_a_id,user_b_id,status", me, s.id("friend"), "ACCEPTED"))
	s.setVar("request", s.insertNew("friendship", "user_a_id,user_b_id,status", s.id("asker"), me, "PENDING"))
	s.setVar("sent", s.insertNew("friendship", "user_a_id,user_b_id,status", me, s.id("asked"), "PENDING"))
}

// addInvites adds invites of the caller, of the founder and of the instance owner.
func (s *scene) addInvites() {
	for _, of := range []string{"me", "founder"} {
		code := newID().String()[:13]
		s.vars[map[string]string{"me": "invite", "founder": "foreignInvite"}[of]] = code
		s.insertNew("instance_invite", "code,created_by", code, s.id(of))
	}
	s.vars["ownersInvite"] = newID().String()[:13] // valid for every persona: the instance owner may invite
	s.insertNew("instance_invite", "code,created_by", s.vars["ownersInvite"], s.stage.ownerID)
	s.vars["communityInvite"] = newID().String()[:13] // like ownersInvite, with membership of the community
	s.insertNew("instance_invite_default_community", "invite_id,community_id",
		s.setVar("communityInviteId", s.insertNew("instance_invite", "code,created_by", s.vars["communityInvite"], s.stage.ownerID)), s.id("community"))
	s.vars["ownCommunityInvite"] = newID().String()[:13] // of the caller
	s.insertNew("instance_invite_default_community", "invite_id,community_id",
		s.insertNew("instance_invite", "code,created_by", s.vars["ownCommunityInvite"], s.id("me")), s.id("community"))
}

// addInstanceRoles adds roles of the instance. The target has one of them.
func (s *scene) addInstanceRoles() {
	s.setVar("instanceRole", s.insertNew("role", "name,actions", "spare "+newID().String(), []string{"READ_USER"}))
	s.setVar("givenInstanceRole", s.insertNew("role", "name,actions", "given "+newID().String(), []string{"READ_USER"}))
	s.insertNew("role_assignment", "user_id,role_id", s.id("target"), s.id("givenInstanceRole"))
	s.setVar("auditorRole", s.insertNew("role", "name,actions", "auditor "+newID().String(), []string{"READ_INSTANCE_SETTINGS"}))
	s.setVar("instanceAdminRole", s.stage.instanceRoles["Instance Admin"])
}

// addFiles adds uploads. They are empty, so that the server does not correct the storage that their users
// have used, and have a size in pixels, so that it does not read them.
func (s *scene) addFiles() {
	file := func(name, kind, by string) {
		s.setVar(name, s.insertNew("file", "filename,mime_type,file_type,size,width,height,checksum,uploaded_by,resource_type,storage_path",
			name+".png", "image/png", "IMAGE", 0, 0, 0, "x", s.id(by), kind, newID().String()))
	}
	file("avatar", "USER_AVATAR", "me")
	file("foreignAvatar", "USER_AVATAR", "target")
	file("communityAvatar", "COMMUNITY_AVATAR", "me")
	file("groupAvatar", "GROUP_AVATAR", "me")
	file("upload", "MESSAGE_ATTACHMENT", "me")
	file("foreignUpload", "MESSAGE_ATTACHMENT", "target")
}

// addGroups adds a direct message group of the caller, and one of other users.
func (s *scene) addGroups() {
	for name, with := range map[string]string{"group": "me", "foreignGroup": "witness"} {
		g := s.setVar(name, s.insertNew("direct_message_group", "is_group", true))
		for _, user := range []string{with, "target"} {
			s.insertNew("direct_message_group_member", "group_id,user_id", g, s.id(user))
		}
		s.setVar(map[string]string{"group": "whisper", "foreignGroup": "foreignWhisper"}[name],
			s.insertNew("message", "direct_message_group_id,seq,author_id,search_text", g, 1, s.id("target"), "whisper"))
	}
}

func (s *scene) addScheduledEvent() {
	start := time.Date(2090, 5, 1, 18, 0, 0, 0, time.UTC)
	s.setVar("event", s.insertNew("scheduled_event", "name,community_id,channel_id,creator_id,original_start,starts_at,schedule",
		"Game night", s.id("community"), s.id("voice"), s.id("founder"), start, start,
		`{"timeZone":"UTC","start":"2090-05-01T18:00","repeat":{"frequency":"daily"}}`))
}

// addAttachments adds files in a public, a private and a hidden channel, and an emoji, a sticker and a sound of the community.
func (s *scene) addAttachments() {
	attached := func(name, message string) {
		s.setVar(name, s.insertNew("file", "filename,mime_type,file_type,size,width,height,checksum,uploaded_by,resource_type,storage_path,message_id",
			name+".png", "image/png", "IMAGE", 0, 0, 0, "x", s.id("target"), "MESSAGE_ATTACHMENT", newID().String(), s.id(message)))
	}
	attached("shown", "message")
	attached("confidedFile", "confided")
	attached("secretFile", "secret")
	s.setVar("emoji", s.insertNew("file", "filename,mime_type,file_type,size,width,height,checksum,uploaded_by,resource_type,storage_path,community_id",
		"emoji.png", "image/png", "IMAGE", 0, 0, 0, "x", s.id("founder"), "CUSTOM_EMOJI", newID().String(), s.id("community")))
	s.setVar("customEmoji", s.insertNew("custom_emoji", "name,community_id,file_id", "rook", s.id("community"), s.id("emoji")))
	s.setVar("stickerFile", s.insertNew("file",
		"filename,mime_type,file_type,size,width,height,checksum,uploaded_by,resource_type,storage_path,community_id",
		"wave.png", "image/png", "IMAGE", 0, 0, 0, "x", s.id("founder"), protocol.FileSticker, newID().String(), s.id("community")))
	s.setVar("sticker", s.insertNew("sticker", "name,community_id,file_id", "Wave", s.id("community"), s.id("stickerFile")))
	for _, name := range []string{"soundFile", "newSoundFile"} {
		s.setVar(name, s.insertNew("file", "filename,mime_type,file_type,size,checksum,uploaded_by,resource_type,storage_path,community_id",
			"horn.mp3", "audio/mpeg", "AUDIO", 0, "x", s.id("founder"), protocol.FileSound, newID().String(), s.id("community")))
	}
	s.setVar("sound", s.insertNew("sound", "name,community_id,file_id", "Horn", s.id("community"), s.id("soundFile")))
	s.setVar("autoModRule", s.insertNew("automod_rule", "community_id,settings", s.id("community"), `{"name":"Links","kind":"LINKS","block":true}`))
	for name, channel := range map[string]string{"webhook": "general", "hiddenWebhook": "hidden"} {
		s.setVar(name, s.insertNew("webhook", "name,channel_id,style,token_hash", name, s.id(channel), protocol.WebhookDiscord, randomHash()))
	}
}

// addClip adds an empty replay clip that is attached to a message. The server has abandoned its thumbnail.
func (s *scene) addClip(name, by, message string, public bool) {
	file := s.setVar(name+"File", s.insertNew("file", "filename,mime_type,file_type,size,width,height,checksum,uploaded_by,user_id,resource_type,storage_path,thumbnail_tries",
		name+".mp4", "video/mp4", "VIDEO", 0, 0, 0, "x", s.id(by), s.id(by), "REPLAY_CLIP", newID().String(), 5))
	s.setVar(name, s.insertNew("replay_clip", "user_id,file_id,channel_id,duration_seconds,is_public", s.id(by), file, s.id("voice"), 60, public))
	s.insertNew("message_attachment", "message_id,file_id", s.id(message), file)
}

// addNotifications adds a notification of the caller and one of another user, and a direct message group
// for each.
func (s *scene) addNotifications() {
	group := func(name, message string, members ...string) {
		id := s.setVar(name, s.insertNew("direct_message_group", "is_group", true))
		for _, m := range members {
			s.insertNew("direct_message_group_member", "group_id,user_id", id, s.id(m))
		}
		s.setVar(message, s.insertNew("message", "direct_message_group_id,seq,author_id,search_text", id, 1, s.id(members[0]), message))
	}
	group("talk", "murmur", "friend", "me", "asker")
	group("foreignTalk", "overheard", "stranger", "founder")
	for name, user := range map[string]string{"notification": "me", "foreignNotification": "target"} {
		s.setVar(name, s.insertNew("notification", "user_id,type,message_id,channel_id,author_id",
			s.id(user), "USER_MENTION", s.id("pinned"), s.id("general"), s.id("founder")))
	}
}

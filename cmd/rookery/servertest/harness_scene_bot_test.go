package servertest

import "github.com/rookery-chat/rookery/protocol"

// addBotUser adds a bot that belongs to a user of the scene, and returns its token.
func (s *scene) addBotUser(name, owner string, isPublic bool) (token string) {
	id := s.setVar(name, newID())
	s.vars[name+".name"] = name + "-" + id.String()[:18]
	folded, parts := foldedNames(s.vars[name+".name"], name)
	s.insert("app_user", "id,username,display_name,password_hash,bot,folded_name,name_parts", id, s.vars[name+".name"], name, "", true, folded, parts)
	token, hash := protocol.NewBotToken(protocol.UserID(id), 1)
	s.insert("bot", "user_id,owner_id,is_public,token_hash", id, s.id(owner), isPublic, hash[:])
	return token
}

// addBots adds "bot", a member with the role "botRole", who is the caller if that is a bot. The others are in no
// community: the caller's "ownBot", and the stranger's "publicBot" and "privateBot".
func (s *scene) addBots() {
	if s.caller.bot {
		s.setVar("bot", s.id("me"))
		s.addBotUser("ownBot", "founder", false)
	} else {
		s.botToken = s.addBotUser("bot", "founder", true)
		s.addMember("bot", "Member")
		s.addBotUser("ownBot", "me", false)
	}
	s.addBotUser("publicBot", "stranger", true)
	s.addBotUser("privateBot", "stranger", false)
	role := s.setVar("botRole", s.insertNew("role", "name,community_id,bot_id,hoist", "bot", s.id("community"), s.id("bot"), false))
	s.insertNew("role_assignment", "user_id,community_id,role_id", s.id("bot"), s.id("community"), role)
}

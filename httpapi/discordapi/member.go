package discordapi

import (
	"cmp"
	"errors"
	"math"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "PATCH", path: "/guilds/{guild}/members/{user}", handle: editMember},
		route{method: "PATCH", path: "/guilds/{guild}/members/{user}/nick", handle: editMember},
		route{method: "DELETE", path: "/guilds/{guild}/members/{user}", handle: kickMember},
	)
}

// member resolves {guild} and {user}, who must be a member.
func (r *request) member() (protocol.UserID, error) {
	community, err := r.guild()
	if err != nil {
		return protocol.UserID{}, err
	}
	user, err := r.id("user", discord.KindUser)
	if err == nil {
		_, err = r.Member(community, protocol.UserID(user))
	}
	if errors.Is(err, discord.ErrUnknownUser) {
		err = discord.ErrUnknownMember
	}
	return protocol.UserID(user), err
}

// moderation returns the fields with which a moderator's request names a user of the guild. discordgo sends the reason
// in the query.
func (r *request) moderation(user protocol.UserID) translate.Fields {
	reason := r.reason()
	if inQuery := r.query("reason"); reason == nil && inQuery != "" {
		reason = &inQuery
	}
	return translate.Fields{"communityId": r.community, "userId": user, "reason": reason}
}

func editMember(r *request) (any, error) {
	var body struct {
		Nick          discord.Optional[string]            `json:"nick"`
		Roles         *[]discord.Snowflake                `json:"roles"`
		TimedOutUntil discord.Optional[discord.Time]      `json:"communication_disabled_until"`
		Mute          *discord.Bool                       `json:"mute"`
		Deaf          *discord.Bool                       `json:"deaf"`
		VoiceChannel  discord.Optional[discord.Snowflake] `json:"channel_id"`
	}
	user, err := r.member()
	err = cmp.Or(err, r.read(&body))
	if err == nil && body.VoiceChannel.Given { // first, because it is the most likely to fail
		err = r.moveTo(user, body.VoiceChannel.OrZero())
	}
	if err == nil && body.Mute != nil {
		err = r.setMuted(user, *body.Mute)
	}
	if err == nil && body.Deaf != nil {
		err = r.setDeafened(user, *body.Deaf)
	}
	if err == nil && body.TimedOutUntil.Given {
		err = r.setTimeout(user, protocol.Instant(body.TimedOutUntil.OrZero()))
	}
	if err == nil && body.Nick.Given {
		err = r.setNickname(user, body.Nick.Value)
	}
	if err == nil && body.Roles != nil { // last, because a bot may give up the role that allowed the above
		err = r.setRoles(user, *body.Roles)
	}
	if err != nil {
		return nil, err
	}
	return r.Member(r.community, user)
}

// setTimeout ends a timeout if the time has passed.
func (r *request) setTimeout(user protocol.UserID, until protocol.Instant) error {
	fields, left := r.moderation(user), time.Until(until.Time())
	if left <= 0 {
		return unless(protocol.ReasonNotTimedOut, do(r, protocol.ModerationRemoveTimeout, fields))
	}
	fields["durationSeconds"] = math.Ceil(left.Seconds())
	return do(r, protocol.ModerationTimeout, fields)
}

func (r *request) setNickname(user protocol.UserID, nickname *string) error {
	fields := translate.Fields{"communityId": r.community, "userId": user, "nickname": nickname}
	if user == r.Caller.UserID {
		return do(r, protocol.NicknameSetOwn, fields)
	}
	return do(r, protocol.NicknameSet, fields)
}

func (r *request) setRoles(user protocol.UserID, roles []discord.Snowflake) error {
	o, err := r.outline()
	if err != nil {
		return err
	}
	ids := make([]protocol.RoleID, len(roles))
	for i, id := range roles {
		role, err := o.RoleOf(id)
		if err != nil {
			return err
		}
		ids[i] = role.ID
	}
	return do(r, protocol.RoleSetOfMember, translate.Fields{"communityId": r.community, "userId": user, "roleIds": ids})
}

func kickMember(r *request) (any, error) {
	user, err := r.member()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.ModerationKick, r.moderation(user))
}

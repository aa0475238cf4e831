package instance

import (
	"context"
	"crypto/subtle"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const setupTokenLifetime = 15 * time.Minute

// onboardingStatus reports whether the instance needs its set-up. If so, the reply contains the setup token, which
// the edge withholds from most callers. onboardingStatus creates the token if there is no valid one.
func (s *State) onboardingStatus(t turn.Turn, _ protocol.GetOnboarding) (turn.Outcome, error) {
	if !s.needsSetup() || s.setupToken(t.Now) != "" { // no token is needed, or there is a valid one
		return s.statusReply(t), nil
	}
	token := protocol.NewRandomID[protocol.AnyID]().String() // not NewID, which contains the time: nobody may guess the token
	until := t.Now + protocol.Instant(setupTokenLifetime.Milliseconds())
	return turn.Await(func(ctx context.Context) error {
		return s.db.PutSetupToken(ctx, t.Lease, token, until)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.rows.SetupToken, s.rows.SetupTokenExpires = token, until // s.rows is the actor's copy of what Postgres has
		return s.statusReply(t), nil
	})
}

func (s *State) statusReply(t turn.Turn) turn.Outcome {
	return turn.Outcome{Reply: &protocol.OnboardingStatus{
		NeedsSetup: s.needsSetup(), HasUsers: s.rows.HasUsers, SetupToken: s.setupToken(t.Now),
	}}
}

// setUp creates the first instance owner and, unless the request says otherwise, a community and an invite. It also
// sets the name and the description of the instance.
func (s *State) setUp(t turn.Turn, req protocol.SetupInstance) (turn.Outcome, error) {
	token := s.setupToken(t.Now) // "" if there is no valid token
	if token == "" || subtle.ConstantTimeCompare([]byte(token), []byte(req.SetupToken)) != 1 {
		return turn.Outcome{}, persistence.ErrSetupToken
	}
	setup := newInstance(t, req)
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetUpInstance(ctx, t.Lease, setup)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.rows.Name, s.rows.Description, s.rows.UpdatedAt = setup.Name, setup.Description, setup.At
		s.rows.HasUsers, s.rows.HasInvites = true, setup.Invite != nil
		s.rows.MemberInvites = true
		s.rows.SetupToken, s.rows.SetupTokenExpires = "", 0
		reply := &protocol.SetupDone{Success: true, Message: "Instance setup completed successfully", AdminUserID: setup.Admin}
		if setup.Community != nil {
			reply.DefaultCommunityID = setup.Community.Community.ID.Ptr()
		}
		return turn.Outcome{Reply: reply}, nil
	})
}

func newInstance(t turn.Turn, req protocol.SetupInstance) persistence.NewInstance {
	admin := protocol.NewID[protocol.UserID]()
	instance := persistence.NewInstance{
		SetupToken: req.SetupToken, At: t.Now, Name: req.InstanceName, Description: req.InstanceDescription,
		Admin: admin, Username: strings.ToLower(req.AdminUsername), Email: nilIfEmpty(req.AdminEmail), PasswordHash: req.Hash,
	}
	if protocol.ValueOr(req.CreateDefaultCommunity, true) {
		instance.Community = firstCommunity(t, admin, req)
		instance.Welcome = welcomeText(req.InstanceName)
	}
	if protocol.ValueOr(req.CreateInvite, true) {
		instance.Invite = welcomeInvite(t, admin, instance.Community)
	}
	return instance
}

// welcomeInvite returns the permanent invite that Semaphore clients expect after a setup. community may be nil.
func welcomeInvite(t turn.Turn, creator protocol.UserID, community *persistence.NewCommunity) *protocol.Invite {
	invite := &protocol.Invite{
		ID: protocol.NewID[protocol.InviteID](), CreatedByID: &creator, CreatedAt: t.Now,
		Code: "welcome-" + protocol.NewRandomID[protocol.AnyID]().String()[:8], // 32 random bits
	}
	if community != nil {
		invite.DefaultCommunities = []protocol.InviteCommunity{rules.InviteInto(invite.ID, community.Community.ID)}
	}
	return invite
}

func firstCommunity(t turn.Turn, founder protocol.UserID, req protocol.SetupInstance) *persistence.NewCommunity {
	id := protocol.NewID[protocol.CommunityID]()
	roles := rules.DefaultCommunityRoles(t.Now) // the first one is Community Admin
	if member := &roles[len(roles)-1]; protocol.ValueOr(req.MembersMayInvite, false) {
		member.Actions = append(member.Actions, protocol.ActionCreateInvite.String())
	}
	name := protocol.ValueOr(nilIfEmpty(req.DefaultCommunityName), "General") // the default applies if the field is absent or empty
	description := protocol.ValueOr(nilIfEmpty(req.InstanceDescription), "Welcome to "+req.InstanceName+"!")
	return &persistence.NewCommunity{
		Community: protocol.Community{ID: id, CreatedAt: t.Now, Name: name, Description: &description},
		Founder:   founder, Roles: roles, Admin: roles[0].ID, // Admin is the role that the founder gets
		Channels: []protocol.Channel{ // the number is the position among the channels of the same type
			newChannel(t, id, generalChannel, protocol.ChannelText, 0),
			newChannel(t, id, "announcements", protocol.ChannelText, 1),
			newChannel(t, id, "voice-chat", protocol.ChannelVoice, 0),
		},
	}
}

func newChannel(t turn.Turn, c protocol.CommunityID, name, channelType string, positionInType int) protocol.Channel {
	return protocol.Channel{
		ID: protocol.NewID[protocol.ChannelID](), Name: name, CommunityID: c, CreatedAt: t.Now, Type: channelType, Position: positionInType,
	}
}

// welcomeText returns the text of the first message in the channel "general". Every member reads it, so it has no
// tasks for the owner: the web client shows those while the owner is alone.
func welcomeText(instanceName string) string {
	return "Welcome to " + instanceName + "! 🎉\n\n" +
		"Say hello here, follow the news in announcements, or drop by voice-chat to talk."
}

func nilIfEmpty(text *string) *string {
	if text == nil || *text == "" {
		return nil
	}
	return text
}

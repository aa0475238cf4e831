package discord

import (
	"fmt"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// Permissions is a set of Discord's permission bits. JSON has it as a decimal string.
type Permissions uint64

// The bits that stand for something here.
const (
	CreateInstantInvite    Permissions = 1 << 0
	KickMembers            Permissions = 1 << 1
	BanMembers             Permissions = 1 << 2
	Administrator          Permissions = 1 << 3
	ManageChannels         Permissions = 1 << 4
	ManageGuild            Permissions = 1 << 5
	AddReactions           Permissions = 1 << 6
	ViewAuditLog           Permissions = 1 << 7
	Stream                 Permissions = 1 << 9
	ViewChannel            Permissions = 1 << 10
	SendMessages           Permissions = 1 << 11
	ManageMessages         Permissions = 1 << 13
	EmbedLinks             Permissions = 1 << 14
	AttachFiles            Permissions = 1 << 15
	ReadMessageHistory     Permissions = 1 << 16
	MentionEveryone        Permissions = 1 << 17
	UseExternalEmojis      Permissions = 1 << 18
	Connect                Permissions = 1 << 20
	Speak                  Permissions = 1 << 21
	MuteMembers            Permissions = 1 << 22
	DeafenMembers          Permissions = 1 << 23
	MoveMembers            Permissions = 1 << 24
	UseVAD                 Permissions = 1 << 25
	ChangeNickname         Permissions = 1 << 26
	ManageNicknames        Permissions = 1 << 27
	ManageRoles            Permissions = 1 << 28
	ManageWebhooks         Permissions = 1 << 29
	ManageGuildExpressions Permissions = 1 << 30
	UseApplicationCommands Permissions = 1 << 31
	ManageEvents           Permissions = 1 << 33
	ManageThreads          Permissions = 1 << 34
	CreatePublicThreads    Permissions = 1 << 35
	SendMessagesInThreads  Permissions = 1 << 38
	ModerateMembers        Permissions = 1 << 40
	UseSoundboard          Permissions = 1 << 42
	CreateGuildExpressions Permissions = 1 << 43
	CreateEvents           Permissions = 1 << 44
	SendPolls              Permissions = 1 << 49
	PinMessages            Permissions = 1 << 51

	AllPermissions Permissions = 1<<53 - 1 // what Administrator stands for
)

// equivalent says which actions a bit stands for.
type equivalent struct {
	bit     Permissions
	implied Permissions        // shown with bit, and ignored in requests
	needs   protocol.ActionSet // bit is shown if all of these are held
	with    protocol.ActionSet // also granted and revoked with bit
}

var set = protocol.NewActionSet

var equivalents = []equivalent{
	{bit: ViewChannel, implied: ReadMessageHistory, needs: set(protocol.ActionReadChannel), with: set(protocol.ActionReadMessage)},
	{
		bit: SendMessages, implied: UseExternalEmojis | UseApplicationCommands | CreatePublicThreads | SendMessagesInThreads,
		needs: set(protocol.ActionCreateMessage),
	},
	{bit: EmbedLinks, needs: set(protocol.ActionEmbedLinks)},
	{bit: AttachFiles, needs: set(protocol.ActionAttachFiles)},
	{bit: MentionEveryone, needs: set(protocol.ActionMentionEveryone)},
	{bit: SendPolls, needs: set(protocol.ActionCreatePoll)},
	{bit: AddReactions, needs: set(protocol.ActionCreateReaction), with: set(protocol.ActionDeleteReaction)},
	{bit: ManageMessages, needs: set(protocol.ActionDeleteAnyMessage), with: set(protocol.ActionDeleteMessage)},
	{bit: ManageThreads, needs: set(protocol.ActionManageThreads)},
	{bit: PinMessages, needs: set(protocol.ActionPinMessage), with: set(protocol.ActionUnpinMessage)},
	{bit: ManageChannels, needs: set(protocol.ActionCreateChannel, protocol.ActionUpdateChannel), with: set(protocol.ActionDeleteChannel)},
	{bit: ManageWebhooks, needs: set(protocol.ActionManageWebhooks)},
	{
		bit: ManageRoles, needs: set(protocol.ActionUpdateMember),
		with: set(protocol.ActionReadRole, protocol.ActionCreateRole, protocol.ActionUpdateRole, protocol.ActionDeleteRole,
			protocol.ActionManageChannelPermissions),
	},
	{bit: ManageGuild, needs: set(protocol.ActionUpdateCommunity)},
	{bit: ManageGuildExpressions, implied: CreateGuildExpressions, needs: set(protocol.ActionManageEmojis)},
	{bit: CreateInstantInvite, needs: set(protocol.ActionCreateInvite)},
	{bit: CreateEvents, needs: set(protocol.ActionCreateEvents)},
	{bit: ManageEvents, needs: set(protocol.ActionManageEvents)},
	{bit: ChangeNickname, needs: set(protocol.ActionChangeNickname)},
	{bit: ManageNicknames, needs: set(protocol.ActionManageNicknames)},
	{bit: KickMembers, needs: set(protocol.ActionKickUser)},
	{bit: BanMembers, needs: set(protocol.ActionBanUser), with: set(protocol.ActionUnbanUser, protocol.ActionViewBanList)},
	{bit: ModerateMembers, needs: set(protocol.ActionTimeoutUser)},
	{bit: ViewAuditLog, needs: set(protocol.ActionViewModerationLogs)},
	{bit: Connect, needs: set(protocol.ActionJoinChannel)},
	{bit: Speak, implied: UseVAD, needs: set(protocol.ActionSpeak)},
	{bit: Stream, needs: set(protocol.ActionVideo), with: set(protocol.ActionScreenShare)},
	{bit: MuteMembers, implied: DeafenMembers, needs: set(protocol.ActionMuteParticipant)},
	{bit: MoveMembers, needs: set(protocol.ActionMoveParticipant)},
}

// PermissionsOf returns the bits of some actions. It never includes Administrator.
func PermissionsOf(actions protocol.ActionSet) (p Permissions) {
	for _, e := range equivalents {
		if e.needs.Without(actions).IsEmpty() {
			p |= e.bit | e.implied
		}
	}
	return p
}

// PermissionsOfBot is PermissionsOf for a bot. One that has every bit with a meaning here gets all others too, with
// Administrator: bots check for bits that they never use, and refuse to work without them.
func PermissionsOfBot(actions protocol.ActionSet) Permissions {
	if p := PermissionsOf(actions); p != PermissionsOf(protocol.EveryAction()) {
		return p
	}
	return AllPermissions
}

// Actions returns what the bits grant. Administrator grants what all bits do.
func (p Permissions) Actions() protocol.ActionSet { return p.Apply(protocol.ActionSet{}) }

// Apply returns the actions of a role or an override after a request has set its bits to p. Only bits that differ from
// those of before have an effect, so actions without a bit stay as they are.
func (p Permissions) Apply(before protocol.ActionSet) protocol.ActionSet {
	if p.Has(Administrator) {
		p = AllPermissions
	}
	after, changed := before, p^PermissionsOf(before)
	for _, e := range equivalents {
		switch actions := e.needs.Union(e.with); {
		case !changed.Has(e.bit):
		case p.Has(e.bit):
			after = after.Union(actions)
		default:
			after = after.Without(actions)
		}
	}
	return after
}

// Has reports whether p has all of the bits.
func (p Permissions) Has(bits Permissions) bool { return p&bits == bits }

// MarshalJSON implements json.Marshaler.
func (p Permissions) MarshalJSON() ([]byte, error) {
	return []byte(`"` + strconv.FormatUint(uint64(p), 10) + `"`), nil
}

// UnmarshalJSON accepts a string, a number and null.
func (p *Permissions) UnmarshalJSON(b []byte) error {
	text := unquote(b)
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil && text != "" {
		return fmt.Errorf("%.40s is not a set of permissions", b)
	}
	*p = Permissions(n)
	return nil
}

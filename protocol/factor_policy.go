package protocol

// ErrFactorSetupRequired refuses a privilege to a caller with LacksFactor.
var ErrFactorSetupRequired = Forbidden(ReasonFactorSetupRequired,
	"This server requires two-factor authentication for moderation and administration. Set it up in your security settings.")

// FactorPolicy is the server's rule for second factors.
type FactorPolicy struct {
	// Required suspends the privileges of users without a second factor. They can still log in, chat and add one.
	Required bool `json:"required" rule:"bool"`
}

// Operations on the server's rule for second factors.
var (
	// InstanceFactorPolicy returns whether moderation and administration require a second factor.
	InstanceFactorPolicy = Define[None, FactorPolicy](Operation{
		Name: "instance.factorPolicy", Method: "GET", Path: "/api/instance/two-factor",
		Home: KindEdge, Permission: ActionReadInstanceSettings,
	})
	// InstanceRequireFactor sets whether moderation and administration require a second factor. To turn it on, the caller must have
	// one.
	InstanceRequireFactor = Define[FactorPolicy, FactorPolicy](Operation{
		Name: "instance.requireFactor", Method: "PUT", Path: "/api/instance/two-factor",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Reauth: true, Audit: Logged("required"),
	})
)

// ActionsNeedingFactor moderate or manage a community. The list names the other actions, so that a new one is protected.
var ActionsNeedingFactor = EveryAction().Without(NewActionSet(
	ActionReadCommunity, ActionReadChannel, ActionReadMessage, ActionReadMember, ActionReadRole, ActionReadAliasGroup,
	ActionReadAliasGroupMember, ActionCreateMessage, ActionCreateReaction, ActionDeleteReaction, ActionPinMessage,
	ActionUnpinMessage, ActionJoinChannel, ActionCaptureReplay, ActionCreateInvite, ActionCreateEvents,
).WithSplits())

// NeedsFactor reports whether the operation is a privilege that FactorPolicy protects.
func (o *Operation) NeedsFactor() bool {
	if o.OwnersOnly || o.Debug || o.Resource == ResourceInstance {
		return true
	}
	return o.Permission != ActionNone && o.Resource != ResourceGroup && ActionsNeedingFactor.Has(o.Permission)
}

// Usable returns those of the caller's actions in a community that FactorPolicy doesn't suspend.
func (c Caller) Usable(granted ActionSet) ActionSet {
	if c.LacksFactor {
		return granted.Without(ActionsNeedingFactor)
	}
	return granted
}

package protocol

// SSOProfile is what an identity provider says about a user. Only Issuer and Subject identify the user.
type SSOProfile struct {
	Issuer      string `json:"i"`
	Subject     string `json:"s"`
	AccountName string `json:"a"` // as in SSOIdentity
	Username    string `json:"u"` // valid, with room for a suffix in case it is taken
	DisplayName string `json:"d"` // may be empty
	Email       string `json:"e"` // empty unless the provider has verified it

	UnverifiedEmail string `json:"n,omitempty"`
}

// RegisterBySSO asks the instance to create an account without a password. The answer is *PublicUser.
type RegisterBySSO struct {
	ID         UserID     `json:"i"` // chosen by the sender, the same for every retry
	InviteCode string     `json:"c"`
	Profile    SSOProfile `json:"p"`
}

// SetMappedRole asks the community of a role, or the instance, to assign or remove the role because of a RoleMapping.
// It may be repeated. The answer is *Done.
type SetMappedRole struct {
	User     UserID `json:"u"`
	Role     RoleID `json:"r"`
	Assigned bool   `json:"a"`
}

// SSOLoginResult says whom a provider has identified.
type SSOLoginResult struct {
	User      UserID
	IsNew     bool
	IsDiscord bool
}

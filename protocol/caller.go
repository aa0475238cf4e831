package protocol

import "net/netip"

// Caller is the user who sends a request. The edge takes it from the access token, never from the request. The zero
// Caller means that nobody is logged in. Nodes exchange callers under these field names, so the names must not change.
type Caller struct {
	UserID  UserID
	Owner   bool      // instance owner: has every permission in communities
	Actions ActionSet // what the caller's instance roles allow
	Session SessionID // the login, which keeps this id when its tokens are renewed
	Token   AnyID     // id of the access token (its JWT claim jti)
	Conn    ConnID    // the socket that sent the request; zero for REST
	Address string    // of the client; behind a trusted proxy, the address that the proxy reports
	Agent   string    // User-Agent

	// Forwarded is the network that an untrusted proxy on the server's machine reports. Anyone may have forged it, so it only
	// divides rate limits, and doesn't leave the node.
	Forwarded string `cbor:"-"`

	// LacksFactor is true if FactorPolicy suspends the caller's privileges: the user, or a bot's owner, has no second factor.
	// Owner and Actions are then empty.
	LacksFactor bool `cbor:",omitempty"`

	// Applicant is true for an account that was created in order to apply to a community, until it's admitted anywhere.
	Applicant bool `cbor:",omitempty"`

	// UsesFlags is true for current clients of Semaphore Chat, which write and read the flags of spans instead of Markdown.
	UsesFlags bool `cbor:",omitempty"`

	// CountsReactions is true for a client that doesn't need all users of a reaction in a reply.
	CountsReactions bool `cbor:",omitempty"`

	// AcceptsCompressedPages is true for a native client that can read a CompressedPage.
	AcceptsCompressedPages bool `cbor:",omitempty"`

	// EndsTyping is true if a new message brings along the Typing with Sent that has preceded it.
	EndsTyping bool `cbor:",omitempty"`

	// Profile is shared by all requests of the user, so don't change it. It is nil for webhooks.
	Profile *SenderProfile `cbor:",omitempty"`

	// Bot is true for a bot. Its token is its only login, so Session and Token are the same.
	Bot bool `cbor:",omitempty"`

	// Answers is set while a bot sends or changes an answer to an interaction.
	Answers *InteractionSource `cbor:",omitempty"`

	// Webhook is set for a webhook. UserID is then the webhook's ID, which no user has.
	Webhook *WebhookAuthor `cbor:",omitempty"`

	// Operator is true for requests from the command line on the server's machine, such as "rookery user". They use the
	// account of an instance owner, and may reset its password without knowing it.
	Operator bool `cbor:",omitempty"`

	// Reason is the request's AuditReasonHeader.
	Reason string `cbor:",omitempty"`
}

// Anonymous reports whether nobody is logged in.
func (c Caller) Anonymous() bool { return c.UserID.IsZero() }

// IsProgram reports whether the caller is no person, and so may send a RichContent.
func (c Caller) IsProgram() bool { return c.Bot || c.Webhook != nil }

// Network returns NetworkOf for the caller's address, or "" if the address is unknown. The edge has already converted an
// address such as ::ffff:192.0.2.1 to IPv4.
func (c Caller) Network() string {
	a, err := netip.ParseAddr(c.Address)
	if err != nil {
		return ""
	}
	return NetworkOf(a)
}

// NetworkOf returns the key under which rate limits count the requests of an address. For IPv4 it is the address
// itself. For IPv6 it is the /64 prefix, because one customer usually has a whole /64. Convert an IPv4-mapped IPv6
// address to IPv4 before you pass it.
func NetworkOf(a netip.Addr) string {
	if a.Is6() {
		a = netip.PrefixFrom(a, 64).Masked().Addr()
	}
	return a.String()
}

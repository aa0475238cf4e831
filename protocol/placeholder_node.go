package protocol

// ClaimLinkGrant means that the caller may create a link for a member of the community. The edge creates the link.
type ClaimLinkGrant struct{}

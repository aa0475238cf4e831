package protocol

// ErrUpgrading refuses a request that a node of the previous release would not know, or carry out only in part.
var ErrUpgrading = Conflict(ReasonUpgradeInProgress, "This feature is not available until all nodes of the server have been upgraded")

// ReleaseDependent is implemented by pointers to requests that can use something new in this release. While a cluster has
// older nodes, the dispatcher refuses such a request with ErrUpgrading, because any of them may run its actor.
type ReleaseDependent interface {
	NeedsCurrentRelease() bool
}

// NeedsCurrentRelease implements ReleaseDependent.
func (c *Command[Req]) NeedsCurrentRelease() bool {
	req, isDependent := any(&c.Req).(ReleaseDependent)
	return isDependent && req.NeedsCurrentRelease()
}

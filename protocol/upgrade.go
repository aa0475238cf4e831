package protocol

// A Revision says what a node can do. A release has one revision, which all its features share, and nodes tell each other theirs.
//
// During a rolling upgrade, any node may run the actor of a request. So an operation that older nodes don't know, or whose
// effect they would ignore, sets Operation.Revision to the number that introduced it. For a new field, the request
// implements RevisionDependent. Write the number, because CurrentRevision rises, and delete it when OldestRevision reaches it.
type Revision int

const (
	// OldestRevision is the lowest revision that can be in a cluster with this node: that of release 1.2.0.
	OldestRevision Revision = 9
	// CurrentRevision is the revision of this node: that of release 1.3.0.
	CurrentRevision Revision = 10
)

// ErrUpgrading refuses a request that needs a higher revision than some node of the cluster has.
var ErrUpgrading = Conflict(ReasonUpgradeInProgress, "This feature is not available until all nodes of the server have been upgraded")

// RevisionDependent is implemented by pointers to requests and messages that have fields of a later revision than their type.
type RevisionDependent interface {
	// NeededRevision returns the revision of the newest field in use, or 0. The request may be invalid.
	NeededRevision() Revision
}

func revisionIf(isNeeded bool, revision Revision) Revision { //nolint:unparam // each release has its own
	if isNeeded {
		return revision
	}
	return 0
}

// RevisionNeededBy returns the revision that a message or the request of a command needs, or 0.
func RevisionNeededBy(msg any) (needed Revision) {
	if cmd, isCommand := msg.(AnyCommand); isCommand {
		parts := cmd.Parts()
		msg = parts.Req
		if parts.Base != nil {
			needed = BaseRevision
		}
	}
	if dependent, isDependent := msg.(RevisionDependent); isDependent {
		return max(needed, dependent.NeededRevision())
	}
	return needed
}

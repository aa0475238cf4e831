package protocol

// NeededRevision implements RevisionDependent.
func (m *SendMessage) NeededRevision() Revision { return revisionOfSend(m.Silent) }

// NeededRevision implements RevisionDependent.
func (r *SendThreadReply) NeededRevision() Revision { return revisionOfSend(r.Silent) }

// NeededRevision implements RevisionDependent.
func (p *CreatePost) NeededRevision() Revision { return revisionOfSend(p.Silent) }

func revisionOfSend(isSilent bool) Revision {
	if isSilent { // an older node would notify everyone
		return 3
	}
	return 0
}

package protocol

import "slices"

// revisionOfOverrides is 2 if a list names replies, because older nodes would not enforce that.
func revisionOfOverrides(list []Override) Revision {
	name := ActionReplyInThreads.String()
	if slices.ContainsFunc(list, func(o Override) bool { return slices.Contains(o.Allow, name) || slices.Contains(o.Deny, name) }) {
		return 2
	}
	return 0
}

// NeededRevision implements RevisionDependent.
func (r *SetOverrides) NeededRevision() Revision {
	return revisionOfOverrides(ValueOr(r.Overrides, nil))
}

// NeededRevision implements RevisionDependent.
func (r *SetCategoryOverrides) NeededRevision() Revision {
	return revisionOfOverrides(ValueOr(r.Overrides, nil))
}

// NeededRevision implements RevisionDependent.
func (r *ChangeOverrides) NeededRevision() Revision { return revisionOfOverrides(r.Overrides) }

// NeededRevision implements RevisionDependent.
func (r *ChangeCategoryOverrides) NeededRevision() Revision { return revisionOfOverrides(r.Overrides) }

// NeededRevision implements RevisionDependent.
func (r *CreateChannel) NeededRevision() Revision {
	return revisionOfOverrides(ValueOr(r.Overrides, nil))
}

// NeededRevision implements RevisionDependent.
func (r *CreateForum) NeededRevision() Revision {
	return revisionOfOverrides(ValueOr(r.Overrides, nil))
}

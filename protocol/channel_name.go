package protocol

// IsSiblingOf reports whether another channel has the same category and kind. Siblings never have the same name.
func (c *Channel) IsSiblingOf(other *Channel) bool {
	return c.ID != other.ID && c.Type == other.Type && (c.Forum == nil) == (other.Forum == nil) &&
		ValueOr(c.CategoryID, CategoryID{}) == ValueOr(other.CategoryID, CategoryID{})
}

// MayTakeNameOf reports whether a request may give the channel the name of another one. Without a category it never may, as
// clients that know no categories expect, but it can keep the name that it has.
func (c *Channel) MayTakeNameOf(other *Channel) bool {
	return c.Name == other.Name || (c.CategoryID != nil && !c.IsSiblingOf(other))
}

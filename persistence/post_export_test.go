package persistence

// PostPositionsQuery is postPositionsQuery.
var PostPositionsQuery = postPositionsQuery

// The other statements of a page of posts.
var (
	PinnedPostsSQL = selectPinnedPosts
	PostsSQL       = selectPosts
)

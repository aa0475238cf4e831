package protocol

// MaxCategories is the largest number of categories in a community.
const MaxCategories = 100

// Category is a heading in the list of a community's channels. Clients show the channels without a category first, and
// text channels before voice channels in each category. Names need not be unique.
type Category struct {
	ID          CategoryID  `json:"id"`
	Name        string      `json:"name"`
	CommunityID CommunityID `json:"communityId"`
	CreatedAt   Instant     `json:"createdAt"`
	Position    int         `json:"position"` // lower comes first
	// A label for the category's permission overrides. Only the overrides decide.
	Preset string `json:"preset" enum:"NORMAL,READ_ONLY,ANNOUNCEMENT,MODS_ONLY,CUSTOM"`
}

// ListCategories returns the categories of a community, in order. Callers who may manage channels get all, and others those that have
// a channel in their list.
type ListCategories ListChannels

// CreateCategory adds an empty category after all others.
type CreateCategory struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"name,max=100,nonempty,string"`

	ID CategoryID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// RenameCategory changes the name of a category.
type RenameCategory struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
	Name        string      `json:"name" rule:"name,max=100,nonempty,string"`
}

// DeleteCategory deletes a category. Its channels keep their permissions, and follow those without a category.
type DeleteCategory struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
}

// MoveCategory moves a category with its channels.
type MoveCategory struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ID          CategoryID  `path:"id" json:"id" rule:"pathUUID"`
	BeforeID    *CategoryID `json:"beforeId" rule:"optional,uuid"` // the category that will follow it; null: none
}

// Operations on categories.
var (
	CategoryList = Define[ListCategories, []Category](Operation{
		Name: "category.list", Method: "GET", Path: "/api/categories/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadChannel,
	})
	CategoryCreate = Define[CreateCategory, Category](Operation{
		Name: "category.create", Method: "POST", Path: "/api/categories/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditCategory),
	})
	CategoryRename = Define[RenameCategory, Category](Operation{
		Name: "category.rename", Method: "PATCH", Path: "/api/categories/community/{communityId}/{id}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditCategory),
	})
	CategoryDelete = Define[DeleteCategory, None](Operation{
		Name: "category.delete", Method: "DELETE", Path: "/api/categories/community/{communityId}/{id}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditCategory),
	})
	CategoryMove = Define[MoveCategory, []Category](Operation{
		Name: "category.move", Method: "POST", Path: "/api/categories/community/{communityId}/{id}/move", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateChannel,
		Audit: LoggedChange(AuditCategory),
	})
)

// Events. Only members who have the category in their list get them.
var (
	// EventCategoryCreated reports that a category was created. Only members who have it in their list get it.
	EventCategoryCreated = DefineEvent[CategoryChanged]("categoryCreated")
	// EventCategoryUpdated reports that a category has changed. Only members who have it in their list get it. It also precedes the
	// event of a channel that enters the category, so add the category if you don't know it yet.
	EventCategoryUpdated = DefineEvent[CategoryChanged]("categoryUpdated")
	EventCategoryDeleted = DefineEvent[CategoryDeleted]("categoryDeleted")
)

// CategoryChanged has a new or changed category.
type CategoryChanged struct {
	CommunityID CommunityID `json:"communityId"`
	Category    Category    `json:"category"`
}

// CategoryDeleted reports that a category was deleted. Only members who had it in their list get it.
type CategoryDeleted struct {
	CommunityID CommunityID `json:"communityId"`
	CategoryID  CategoryID  `json:"categoryId"`
}

// Errors about categories.
var (
	ReasonCategoryNotFound  = defineReason("CATEGORY_NOT_FOUND")
	ReasonTooManyCategories = defineReason("TOO_MANY_CATEGORIES")
)

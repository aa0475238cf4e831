package protocol

// RemoveProfileImage deletes a user's avatar or banner, if there is one.
type RemoveProfileImage struct {
	ID    UserID `path:"id" json:"id" rule:"pathUUID"`
	Image string `json:"image" rule:"enum=avatar;banner"`
}

// UserRemoveImage deletes a user's avatar or banner, if there is one. It is for those who may ban the user.
var UserRemoveImage = Define[RemoveProfileImage, Done](Operation{
	Name: "user.removeImage", Method: "POST", Path: "/api/users/admin/{id}/remove-image", Status: 204,
	Home: KindInstance, Key: KeySingleton, Permission: ActionBanUser, Audit: Logged("image"),
})

package protocol

// IconSize is the width and height of the server's icon, in pixels.
const IconSize = 512

// SetIcon changes the icon of the installed web app.
type SetIcon struct {
	// A PNG or JPEG of 512 by 512 pixels in base64. Without one, the server has Rookery's icon.
	Image string `json:"image" rule:"optional,max=500000,string"`
}

// InstanceSetIcon changes the server's icon. Other nodes serve it a few seconds later.
var InstanceSetIcon = Define[SetIcon, None](Operation{
	Name: "instance.setIcon", Method: "PUT", Path: "/api/instance/icon", Status: 204,
	Home: KindEdge, Permission: ActionUpdateInstanceSettings, Audit: Logged(),
})

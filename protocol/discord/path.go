package discord

// The paths to which the operator of a bot points its library.
const (
	APIPath     = "/api"     // libraries append the version
	CDNPath     = "/api/cdn" // pictures and attachments
	GatewayPath = "/gateway"
)

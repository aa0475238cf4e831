package protocol

// MaxBlueprintOverrides limits the overrides of all channels and categories of a Blueprint together.
const MaxBlueprintOverrides = 10_000

// Blueprint is the structure of a new community, with new IDs. It lacks the community's ID and the times of creation.
type Blueprint struct {
	Roles      []Role // Community Admin first
	Categories []Category
	Channels   []Channel
	Overrides  map[string][]Override // by the ID of a channel or category

	DefaultNotificationLevel string
}

// ReasonDiscordTemplateUnusable refuses a template that is damaged or too large.
var ReasonDiscordTemplateUnusable = defineReason("DISCORD_TEMPLATE_UNUSABLE")

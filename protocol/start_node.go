package protocol

// AskSidebar asks a community what a member's first screen shows of it. The answer is *Sidebar, or ErrForbidden for others.
type AskSidebar struct {
	Caller       Caller `json:"c"`
	OmitChannels bool   `json:"o"` // and categories
}

// Sidebar answers AskSidebar.
type Sidebar struct {
	Community  Community   `json:"c"`
	Channels   []Channel   `json:"l"` // as in channel.list
	Categories []Category  `json:"k"` // as in category.list
	Readable   []ChannelID `json:"r"` // the channels whose messages the member may read
	Archived   []ChannelID `json:"a"` // of those
}

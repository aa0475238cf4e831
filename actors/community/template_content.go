package community

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// template is what a community starts with.
type template struct {
	Categories    []templateCategory
	MemberActions protocol.ActionSet // besides the default ones
	NotifiesAll   bool               // of every message, by default
	Rules         string             // that new members must accept; empty: none
	Audience      string
}

// templateCategory is a category whose channels have its permissions.
type templateCategory struct {
	Name, Preset string
	Channels     []templateChannel
}

type templateChannel struct {
	Name, Topic    string
	Voice          bool
	AnnouncesJoins bool
	Forum          *protocol.Forum // nil: not a forum
}

// templates has those that protocol.CreateCommunity can name.
var templates = map[string]func(locales.Template) template{"FRIENDS": friendsTemplate, "CLUB": clubTemplate, "PUBLIC": publicTemplate}

func friendsTemplate(words locales.Template) template {
	actions := protocol.NewActionSet(protocol.ActionCreateInvite, protocol.ActionCreateEvents)
	return template{MemberActions: actions, NotifiesAll: true, Audience: protocol.AudienceKnown, Categories: []templateCategory{
		{words.CategoryText(), protocol.PresetNormal, []templateChannel{
			{Name: words.ChannelNameGeneral(), AnnouncesJoins: true},
			{Name: words.ChannelNamePlans(), Topic: words.TopicPlans()},
			{Name: words.ChannelNamePhotos()},
		}},
		voiceCategory(words, words.ChannelNameGaming()),
		informationCategory(words),
	}}
}

func clubTemplate(words locales.Template) template {
	return template{Audience: protocol.AudienceKnown, Categories: []templateCategory{
		informationCategory(words, templateChannel{Name: words.ChannelNameEvents(), Topic: words.TopicEvents()}),
		{words.CategoryText(), protocol.PresetNormal, []templateChannel{
			{Name: words.ChannelNameGeneral(), AnnouncesJoins: true},
			{Name: words.ChannelNameIdeas()},
			{Name: words.ChannelNameOffTopic()},
		}},
		voiceCategory(words, words.ChannelNameMeetingRoom()),
		moderatorsCategory(words, words.CategoryBoard(), words.ChannelNameBoard()),
	}}
}

// Joins are not announced, because there can be too many.
func publicTemplate(words locales.Template) template {
	actions := protocol.NewActionSet(protocol.ActionCreateInvite)
	return template{MemberActions: actions, Audience: protocol.AudienceOpen, Rules: words.Rules(), Categories: []templateCategory{
		informationCategory(words, templateChannel{Name: words.ChannelNameFaq(), Topic: words.TopicFaq()}),
		{words.CategoryText(), protocol.PresetNormal, []templateChannel{
			{Name: words.ChannelNameGeneral()},
			{Name: words.ChannelNameIntroductions(), Topic: words.TopicIntroductions()},
			{Name: words.ChannelNameHelp(), Topic: words.TopicHelp(), Forum: helpForum(words)},
			{Name: words.ChannelNameOffTopic()},
		}},
		voiceCategory(words),
		moderatorsCategory(words, words.CategoryModeration(), words.ChannelNameModerators()),
	}}
}

func helpForum(words locales.Template) *protocol.Forum {
	forum := protocol.NewForum()
	forum.Guidelines = words.ForumGuidelines()
	for _, name := range []string{words.ForumTagQuestion(), words.ForumTagProblem(), words.ForumTagIdea()} {
		forum.Tags = append(forum.Tags, protocol.ForumTag{ID: protocol.NewID[protocol.AnyID](), Name: name})
	}
	return forum
}

func informationCategory(words locales.Template, more ...templateChannel) templateCategory {
	announcements := templateChannel{Name: words.ChannelNameAnnouncements(), Topic: words.TopicAnnouncements()}
	return templateCategory{words.CategoryInformation(), protocol.PresetAnnouncement, append([]templateChannel{announcements}, more...)}
}

func voiceCategory(words locales.Template, more ...string) templateCategory {
	k := templateCategory{Name: words.CategoryVoice(), Preset: protocol.PresetNormal}
	for _, name := range append([]string{words.ChannelNameLounge()}, more...) {
		k.Channels = append(k.Channels, templateChannel{Name: name, Voice: true})
	}
	return k
}

func moderatorsCategory(words locales.Template, name, channel string) templateCategory {
	return templateCategory{name, protocol.PresetModsOnly, []templateChannel{{Name: channel, Topic: words.TopicModerators()}}}
}

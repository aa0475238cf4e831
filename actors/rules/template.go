package rules

import "github.com/rookery-chat/rookery/protocol"

// Template is what a community starts with.
type Template struct {
	Categories    []TemplateCategory
	MembersInvite bool
	Rules         Phrase // that new members must accept; empty: none
	IsGuarded     bool   // it starts with GuardedRaidSettings and MentionSpamRules
}

// TemplateCategory is a category whose channels have its permissions.
type TemplateCategory struct {
	Name     Phrase
	Preset   string
	Channels []TemplateChannel
}

// TemplateChannel is a channel of a template.
type TemplateChannel struct {
	Name, Topic    Phrase
	Voice          bool
	AnnouncesJoins bool
	Forum          *TemplateForum // nil: not a forum
}

// TemplateForum makes a channel of a template a forum.
type TemplateForum struct {
	Guidelines Phrase
	Tags       []Phrase
}

// In returns the settings of the forum in a language, with new ids for its tags.
func (f *TemplateForum) In(language string) *protocol.Forum {
	forum := protocol.NewForum()
	forum.Guidelines = f.Guidelines.In(language)
	for _, tag := range f.Tags {
		forum.Tags = append(forum.Tags, protocol.ForumTag{ID: protocol.NewID[protocol.AnyID](), Name: tag.In(language)})
	}
	return forum
}

// Phrase is a text in each language of the web client.
type Phrase struct{ English, German string }

// In returns the text in the language "de", or else in English.
func (p Phrase) In(language string) string {
	if language == "de" {
		return p.German
	}
	return p.English
}

// MemberActions returns the actions of the role Member, given its default ones.
func (t Template) MemberActions(defaults []string) []string {
	actions := protocol.ParseActionSet(defaults).Without(protocol.NewActionSet(protocol.ActionMentionEveryone))
	if t.MembersInvite {
		actions = actions.Union(protocol.NewActionSet(protocol.ActionCreateInvite))
	}
	return actions.Names()
}

// TemplateNamed returns the template that protocol.CreateCommunity names.
func TemplateNamed(name string) (t Template, exists bool) {
	t, exists = map[string]Template{"FRIENDS": friendsTemplate(), "CLUB": clubTemplate(), "PUBLIC": publicTemplate()}[name]
	return t, exists
}

func friendsTemplate() Template {
	return Template{MembersInvite: true, Categories: []TemplateCategory{
		chatCategory(generalChannel(true),
			TemplateChannel{Name: Phrase{"plans", "pläne"}, Topic: Phrase{"What are we doing next?", "Was machen wir als Nächstes?"}},
			TemplateChannel{Name: Phrase{"photos", "fotos"}}),
		voiceCategory(Phrase{"gaming", "spielen"}),
		informationCategory(),
	}}
}

func clubTemplate() Template {
	return Template{Categories: []TemplateCategory{
		informationCategory(TemplateChannel{Name: Phrase{"events", "termine"}, Topic: Phrase{"Dates and places", "Wann und wo wir uns treffen"}}),
		chatCategory(generalChannel(true), TemplateChannel{Name: Phrase{"ideas", "ideen"}}, offTopicChannel()),
		voiceCategory(Phrase{"meeting-room", "besprechung"}),
		moderatorsCategory(Phrase{"Board", "Vorstand"}, Phrase{"board", "vorstand"}),
	}}
}

// Joins are not announced, because there can be too many.
func publicTemplate() Template {
	return Template{
		MembersInvite: true, IsGuarded: true,
		Rules: Phrase{
			"1. Be respectful. No harassment or hate speech.\n2. No spam or advertising.\n" +
				"3. Don't share anyone's private information.\n4. Follow the moderators' instructions.",
			"1. Sei respektvoll. Keine Belästigung, keine Hassrede.\n2. Kein Spam, keine Werbung.\n" +
				"3. Teile keine privaten Daten anderer.\n4. Halte dich an die Anweisungen der Moderation.",
		},
		Categories: []TemplateCategory{
			informationCategory(TemplateChannel{Name: Phrase{"faq", "faq"}, Topic: Phrase{"Answers to common questions", "Antworten auf häufige Fragen"}}),
			chatCategory(generalChannel(false),
				TemplateChannel{Name: Phrase{"introductions", "vorstellung"}, Topic: Phrase{"New here? Say hello.", "Neu hier? Stell dich vor."}},
				helpForum(),
				offTopicChannel()),
			voiceCategory(),
			moderatorsCategory(Phrase{"Moderation", "Moderation"}, Phrase{"moderators", "moderation"}),
		},
	}
}

// GuardedRaidSettings hold the accounts of a raid. Invites stay open, because a rush of real people looks the same.
func GuardedRaidSettings() protocol.RaidSettings {
	s := protocol.DefaultRaidSettings
	s.JoinThreshold, s.MessageThreshold, s.HoldNewcomers = 30, 5, true
	return s
}

// MentionSpamRules returns new AutoMod rules with names in a language. They spare those of the roles that moderate.
func MentionSpamRules(language string, roles []protocol.Role) []protocol.AutoModRule {
	all := protocol.AutoModSettings{
		Name: Phrase{"Mention spam", "Erwähnungs-Spam"}.In(language), Kind: protocol.AutoModMentions, Enabled: true, Limit: 10, Block: true, Alert: true,
	}
	for _, r := range roles {
		if Moderates(actionsOf(r)) {
			all.ExemptRoleIDs = append(all.ExemptRoleIDs, r.ID)
		}
	}
	young := all
	young.Name, young.Limit, young.AccountAgeHours = Phrase{"Mention spam by new accounts", "Erwähnungs-Spam neuer Konten"}.In(language), 5, 24
	return []protocol.AutoModRule{{ID: protocol.NewID[protocol.AnyID](), AutoModSettings: all}, {ID: protocol.NewID[protocol.AnyID](), AutoModSettings: young}}
}

func generalChannel(announcesJoins bool) TemplateChannel {
	return TemplateChannel{Name: Phrase{"general", "allgemein"}, AnnouncesJoins: announcesJoins}
}

func helpForum() TemplateChannel {
	return TemplateChannel{
		Name: Phrase{"help", "hilfe"}, Topic: Phrase{"Ask your questions here", "Stell hier deine Fragen"},
		Forum: &TemplateForum{
			Guidelines: Phrase{
				"Search before you ask, and give your post a clear title. Mark it as solved when you have an answer.",
				"Nutze zuerst die Suche, und gib deinem Beitrag einen klaren Titel. Markiere ihn als gelöst, sobald du eine Antwort hast.",
			},
			Tags: []Phrase{{"Question", "Frage"}, {"Problem", "Problem"}, {"Idea", "Idee"}},
		},
	}
}

func offTopicChannel() TemplateChannel {
	return TemplateChannel{Name: Phrase{"off-topic", "dies-und-das"}}
}

func informationCategory(more ...TemplateChannel) TemplateCategory {
	announcements := TemplateChannel{
		Name: Phrase{"announcements", "ankündigungen"}, Topic: Phrase{"News for everyone", "Neuigkeiten für alle"},
	}
	return TemplateCategory{Phrase{"Information", "Infos"}, protocol.PresetAnnouncement, append([]TemplateChannel{announcements}, more...)}
}

func chatCategory(channels ...TemplateChannel) TemplateCategory {
	return TemplateCategory{Phrase{"Text channels", "Textkanäle"}, protocol.PresetNormal, channels}
}

func voiceCategory(more ...Phrase) TemplateCategory {
	k := TemplateCategory{Name: Phrase{"Voice channels", "Sprachkanäle"}, Preset: protocol.PresetNormal}
	for _, name := range append([]Phrase{{"lounge", "lounge"}}, more...) {
		k.Channels = append(k.Channels, TemplateChannel{Name: name, Voice: true})
	}
	return k
}

func moderatorsCategory(name, channel Phrase) TemplateCategory {
	topic := Phrase{"Only moderators and admins can see this channel", "Nur Moderatoren und Admins sehen diesen Kanal"}
	return TemplateCategory{name, protocol.PresetModsOnly, []TemplateChannel{{Name: channel, Topic: topic}}}
}

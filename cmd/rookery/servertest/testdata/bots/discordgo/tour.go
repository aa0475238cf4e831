// The tour of TestDiscordLibraries with discordgo. Its twins are tour.js and tour.py.
package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	d "github.com/bwmarrin/discordgo"
)

func talk(guild, general string) (ada string) {
	const needed = d.PermissionViewChannel | d.PermissionSendMessages | d.PermissionManageRoles
	permissions := get(s.State.UserChannelPermissions(s.State.User.ID, general))
	expect(permissions&(needed|d.PermissionAdministrator), needed)
	chunk := eventOf[d.GuildMembersChunk](func() { must(s.RequestGuildMembers(guild, "", 0, "all", false)) }, nil)
	expect(len(chunk.Members), len(get(s.GuildMembers(guild, "", 1000))))

	ping := eventOf(member("says ping"), func(m *d.MessageCreate) bool { return m.Content == "ping" })
	ada = ping.Author.ID
	expect(time.Since(get(d.SnowflakeTimestamp(ping.ID))) < time.Hour && !ping.Member.JoinedAt.IsZero(), true)
	download(ping.Author.AvatarURL("64"))
	must(s.ChannelTyping(general))

	text := fmt.Sprintf("pong <@%s> in <#%s> **now** <t:1700000000:R>", ada, general)
	pong := get(s.ChannelMessageSendComplex(general, &d.MessageSend{
		Content: text, Reference: ping.Reference(),
		Embeds: []*d.MessageEmbed{{Title: "Status", Fields: []*d.MessageEmbedField{{Name: "Load", Value: "low"}}}},
		Files:  []*d.File{{Name: "note.txt", Reader: strings.NewReader("hello")}},
	}))
	member("sees pong")()
	fetched := get(s.ChannelMessage(general, pong.ID))
	expect(fetched.Content, text)
	expect(fetched.ReferencedMessage.ID, ping.ID)
	expect(fetched.Embeds[0].Fields[0].Value, "low")
	expect(download(fetched.Attachments[0].URL), "hello")
	eventOf(func() { get(s.ChannelMessageEdit(general, pong.ID, "edited")) }, func(m *d.MessageUpdate) bool { return m.Content == "edited" })

	reaction := eventOf[d.MessageReactionAdd](member("reacts 👍"), nil)
	expect([3]string{reaction.MessageID, reaction.Emoji.Name, reaction.UserID}, [3]string{pong.ID, "👍", ada})
	must(s.MessageReactionAdd(general, pong.ID, "👍"))
	expect(len(get(s.MessageReactions(general, pong.ID, "👍", 100, "", ""))), 2)
	eventOf[d.MessageReactionRemove](func() { must(s.MessageReactionRemove(general, pong.ID, "👍", ada)) }, nil)
	eventOf[d.MessageReactionRemoveAll](func() { must(s.MessageReactionsRemoveAll(general, pong.ID)) }, nil)

	extra := []string{get(s.ChannelMessageSend(general, "one")).ID, get(s.ChannelMessageSend(general, "two")).ID}
	page := get(s.ChannelMessages(general, 100, "", pong.ID, ""))
	expect(fmt.Sprint(len(page), page[0].Content, page[1].Content), "2twoone")
	eventOf[d.MessageDeleteBulk](func() { must(s.ChannelMessagesBulkDelete(general, extra)) }, nil)
	expect(codeOf(s.ChannelMessage(general, extra[0])), d.ErrCodeUnknownMessage)

	get(s.ChannelMessageSend(get(s.UserChannelCreate(ada)).ID, "psst"))
	eventOf(member("answers psst"), func(m *d.MessageCreate) bool { return m.GuildID == "" && m.Author.ID == ada })
	return ada
}

func interact(guild, ada string) {
	echo := []*d.ApplicationCommand{{Name: "echo", Description: "Repeats a text", Options: []*d.ApplicationCommandOption{
		{Type: d.ApplicationCommandOptionString, Name: "text", Description: "What", Required: true, Autocomplete: true},
		{Type: d.ApplicationCommandOptionInteger, Name: "times", Description: "How often"},
		{Type: d.ApplicationCommandOptionUser, Name: "to", Description: "To whom"},
	}}}
	first := get(s.ApplicationCommandBulkOverwrite(s.State.User.ID, guild, echo))
	expect(get(s.ApplicationCommandBulkOverwrite(s.State.User.ID, guild, echo))[0].ID, first[0].ID)

	var i *d.Interaction
	start := func(request string) { i = eventOf[d.InteractionCreate](member(request), nil).Interaction }
	respond := func(kind d.InteractionResponseType, data d.InteractionResponseData) {
		must(s.InteractionRespond(i, &d.InteractionResponse{Type: kind, Data: &data}))
	}
	row := func(c d.MessageComponent) d.MessageComponent {
		return d.ActionsRow{Components: []d.MessageComponent{c}}
	}

	start("completes")
	choice := d.ApplicationCommandOptionChoice{Name: i.ApplicationCommandData().Options[0].StringValue() + "llo", Value: "hello"}
	respond(d.InteractionApplicationCommandAutocompleteResult, d.InteractionResponseData{Choices: []*d.ApplicationCommandOptionChoice{&choice}})
	member("sees hello")()

	start("runs")
	data := i.ApplicationCommandData()
	expect(data.GetOption("to").UserValue(s).ID, data.Resolved.Users[ada].ID)
	respond(d.InteractionResponseChannelMessageWithSource, d.InteractionResponseData{
		Content: strings.Repeat(data.GetOption("text").StringValue(), int(data.GetOption("times").IntValue())),
		Components: []d.MessageComponent{
			row(d.Button{CustomID: "more", Label: "More"}),
			row(d.SelectMenu{CustomID: "color", Options: []d.SelectMenuOption{{Label: "Red", Value: "red"}}}),
		},
	})
	expect(len(get(s.InteractionResponse(i)).Components), 2)
	member("sees hihi")()

	start("selects")
	respond(d.InteractionResponseDeferredChannelMessageWithSource, d.InteractionResponseData{Flags: d.MessageFlagsEphemeral})
	chosen := "you chose " + i.MessageComponentData().Values[0]
	get(s.InteractionResponseEdit(i, &d.WebhookEdit{Content: &chosen}))
	get(s.FollowupMessageCreate(i, true, &d.WebhookParams{Content: "good choice", Flags: d.MessageFlagsEphemeral}))
	member("sees you chose red")()
	member("sees good choice")()

	start("presses")
	respond(d.InteractionResponseModal, d.InteractionResponseData{
		CustomID: "form", Title: "Tell me",
		Components: []d.MessageComponent{row(d.TextInput{CustomID: "why", Label: "Why", Style: d.TextInputShort})},
	})
	start("submits")
	why := i.ModalSubmitData().Components[0].(*d.ActionsRow).Components[0].(*d.TextInput).Value
	respond(d.InteractionResponseUpdateMessage, d.InteractionResponseData{Content: "reason: " + why, Components: []d.MessageComponent{}})
	member("sees reason: because")()
}

func manage(guild, general, ada string) {
	role := get(s.GuildRoleCreate(guild, &d.RoleParams{Name: "Early Bird", Color: ref(0xff8800), Permissions: ref(int64(0))}))
	eventOf(func() { must(s.GuildMemberRoleAdd(guild, ada, role.ID)) }, func(m *d.GuildMemberUpdate) bool { return slices.Contains(m.Roles, role.ID) })
	must(s.GuildMemberNickname(guild, ada, "Countess"))
	must(s.GuildMemberTimeout(guild, ada, ref(time.Now().Add(10*time.Minute))))
	changed := get(s.GuildMember(guild, ada))
	expect(changed.Nick == "Countess" && changed.CommunicationDisabledUntil.After(time.Now()), true)
	must(s.GuildMemberTimeout(guild, ada, nil))
	expect(codeOf(s.GuildRoleEdit(guild, role.ID, &d.RoleParams{Permissions: ref(int64(d.PermissionManageGuild))})), d.ErrCodeMissingPermissions)

	category := get(s.GuildChannelCreate(guild, "Tickets", d.ChannelTypeGuildCategory))
	ticket := get(s.GuildChannelCreateComplex(guild, d.GuildChannelCreateData{
		Name: "ticket-1", Topic: "Help", ParentID: category.ID,
		PermissionOverwrites: []*d.PermissionOverwrite{
			{ID: guild, Type: d.PermissionOverwriteTypeRole, Deny: d.PermissionViewChannel},
			{ID: s.State.User.ID, Type: d.PermissionOverwriteTypeMember, Allow: d.PermissionViewChannel},
		},
	}))
	expect(ticket.ParentID, category.ID)
	eventOf(func() {
		must(s.ChannelPermissionSet(ticket.ID, role.ID, d.PermissionOverwriteTypeRole, d.PermissionViewChannel, 0))
	}, func(c *d.ChannelUpdate) bool {
		return slices.ContainsFunc(c.PermissionOverwrites, func(w *d.PermissionOverwrite) bool { return w.ID == role.ID })
	})
	expect(get(s.State.UserChannelPermissions(ada, ticket.ID))&d.PermissionViewChannel, d.PermissionViewChannel)
	eventOf[d.ChannelDelete](func() { get(s.ChannelDelete(ticket.ID)) }, nil)

	rules := get(s.ChannelMessageSend(general, "the rules"))
	eventOf[d.ChannelPinsUpdate](func() { must(s.ChannelMessagePin(general, rules.ID)) }, nil)
	expect(get(s.ChannelMessagesPinned(general))[0].ID, rules.ID)
	thread := get(s.MessageThreadStart(general, rules.ID, "Questions", 60))
	eventOf(func() { get(s.ChannelMessageSend(thread.ID, "ask here")) }, func(m *d.MessageCreate) bool { return m.ChannelID == thread.ID })
	expect(get(s.State.Channel(thread.ID)).Name, "Questions")

	forum := get(s.GuildChannelCreate(guild, "help", d.ChannelTypeGuildForum))
	post := get(s.ForumThreadStart(forum.ID, "It broke", 60, "how?"))
	expect(get(s.ChannelMessage(post.ID, post.ID)).Content, "how?")
	expect(get(s.ChannelEdit(post.ID, &d.ChannelEdit{Locked: ref(true)})).ThreadMetadata.Locked, true)

	emoji := get(s.GuildEmojiCreate(guild, &d.EmojiParams{Name: "dot", Image: "data:image/png;base64," + os.Getenv("PNG")}))
	download(d.EndpointEmoji(emoji.ID))
	eventOf(func() { must(s.MessageReactionAdd(general, rules.ID, emoji.APIName())) }, func(r *d.MessageReactionAdd) bool { return r.Emoji.ID == emoji.ID })

	poll := get(s.ChannelMessageSendComplex(general, &d.MessageSend{Poll: &d.Poll{
		Question: d.PollMedia{Text: "Tea?"}, Duration: 1,
		Answers: []d.PollAnswer{{Media: &d.PollMedia{Text: "Yes"}}, {Media: &d.PollMedia{Text: "No"}}},
	}}))
	expect(eventOf[d.MessagePollVoteAdd](member("votes"), nil).UserID, ada)
	expect(get(s.PollExpire(general, poll.ID)).Poll.Results.AnswerCounts[0].Count, 1)

	webhook := get(s.WebhookCreate(general, "Bridge", ""))
	bridged := eventOf(func() {
		get(s.WebhookExecute(webhook.ID, webhook.Token, true, &d.WebhookParams{Content: "from afar", Username: "Grace"}))
	},
		func(m *d.MessageCreate) bool { return m.WebhookID == webhook.ID })
	expect(bridged.Author.Username, "Grace")

	guest := eventOf[d.GuildMemberAdd](member("invites"), nil).User.ID
	eventOf[d.GuildMemberRemove](func() { must(s.GuildMemberDeleteWithReason(guild, guest, "bye")) }, nil)
	eventOf[d.GuildBanAdd](func() { must(s.GuildBanCreateWithReason(guild, guest, "für immer", 0)) }, nil)
	expect(get(s.GuildBan(guild, guest)).Reason, "für immer")
	eventOf[d.GuildBanRemove](func() { must(s.GuildBanDelete(guild, guest)) }, nil)
	kick := get(s.GuildAuditLog(guild, "", "", int(d.AuditLogActionMemberKick), 10)).AuditLogEntries[0]
	expect(kick.TargetID+" "+kick.Reason, guest+" bye")
	eventOf[d.GuildRoleDelete](func() { must(s.GuildRoleDelete(guild, role.ID)) }, nil)
}

func codeOf[T any](_ T, err error) int {
	var refusal *d.RESTError
	if !errors.As(err, &refusal) {
		panic(fmt.Sprint("no refusal: ", err))
	}
	return refusal.Message.Code
}

func main() {
	s = get(d.New("Bot " + os.Getenv("BOT_TOKEN")))
	setUp(os.Getenv("SETUP"))
	s.Identify.Intents, s.SyncEvents = d.IntentsAll|d.IntentGuildMessagePolls, true
	guild := eventOf[d.GuildCreate](func() { must(s.Open()) }, nil)
	general := guild.Channels[slices.IndexFunc(guild.Channels, func(c *d.Channel) bool { return c.Name == "general" })].ID
	ada := talk(guild.ID, general)
	interact(guild.ID, ada)
	manage(guild.ID, general, ada)
}

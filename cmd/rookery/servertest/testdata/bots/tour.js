// The tour of TestDiscordLibraries with discord.js. Its twins are tour.py and discordgo/tour.go.
const assert = require("node:assert/strict");
const { on } = require("node:events");
const readline = require("node:readline");
const d = require("discord.js");

const intents = Object.values(d.GatewayIntentBits).filter(Number.isInteger);
const setup = process.env.SETUP || "const client = new Client({ intents });";
const client = new Function("Client", "intents", `${setup}\nreturn client;`)(d.Client, intents);
const png = Buffer.from(process.env.PNG, "base64");
const answers = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();

// member has the test do something as a person, and waits until it is done.
async function member(...words) {
  console.log(words.join(" "));
  await answers.next();
}

// eventOf returns the arguments of the first matching event that arrives once act has begun.
async function eventOf(name, act, matches = () => true) {
  const events = on(client, name);
  await act();
  console.error(`waiting for ${name}`);
  for await (const args of events) if (matches(...args)) return args;
}

async function download(url) {
  const response = await fetch(url);
  assert.equal(response.status, 200, url);
  return response;
}

async function talk(guild, general) {
  assert.ok(general.permissionsFor(client.user).has(["ViewChannel", "SendMessages", "ManageRoles"]));
  assert.ok(!guild.members.me.permissions.has("Administrator"));
  assert.equal((await guild.members.fetch()).size, guild.memberCount);
  assert.ok((await client.application.fetch()).owner.id);

  const [ping] = await eventOf("messageCreate", () => member("says ping"), (m) => m.content === "ping");
  const ada = ping.member;
  assert.ok(!ping.author.bot && ada.joinedAt && Math.abs(ping.createdTimestamp - Date.now()) < 3_600_000);
  await download(ada.displayAvatarURL());
  await general.sendTyping();

  const text = `pong ${ada} in ${general} **now** <t:1700000000:R>`;
  const pong = await ping.reply({
    content: text,
    embeds: [{ title: "Status", color: 0x00ff00, fields: [{ name: "Load", value: "low" }], image: { url: "attachment://dot.png" } }],
    files: [{ name: "note.txt", attachment: Buffer.from("hello") }, { name: "dot.png", attachment: png }],
  });
  await member("sees pong");
  const fetched = await general.messages.fetch({ message: pong.id, force: true });
  assert.equal(fetched.content, text);
  assert.equal(fetched.reference.messageId, ping.id);
  assert.ok(fetched.mentions.users.has(ada.id));
  assert.equal(fetched.embeds[0].fields[0].value, "low");
  await download(fetched.embeds[0].image.url);
  assert.equal(await (await download(fetched.attachments.find((a) => a.name === "note.txt").url)).text(), "hello");
  await eventOf("messageUpdate", () => pong.edit("edited"), (_, m) => m.content === "edited" && m.embeds.length === 1);

  const [reaction, user] = await eventOf("messageReactionAdd", () => member("reacts 👍"));
  assert.deepEqual([reaction.message.id, reaction.emoji.name, user.id], [pong.id, "👍", ada.id]);
  await pong.react("👍");
  assert.equal((await reaction.users.fetch()).size, 2);
  await eventOf("messageReactionRemove", () => reaction.users.remove(ada), (_, u) => u.id === ada.id);
  await eventOf("messageReactionRemoveAll", () => pong.reactions.removeAll());

  const extra = [await general.send("one"), await general.send("two")];
  assert.deepEqual([...(await general.messages.fetch({ after: pong.id })).keys()], [extra[1].id, extra[0].id]);
  await eventOf("messageDeleteBulk", () => general.bulkDelete(extra), (deleted) => deleted.size === 2);
  await assert.rejects(general.messages.fetch({ message: extra[0].id, force: true }), { code: 10008 });

  await ada.send("psst");
  await eventOf("messageCreate", () => member("answers psst"), (m) => !m.guildId && m.author.id === ada.id);
  return ada;
}

// answer has the member start an interaction, and returns what respond makes of it.
async function answer(request, respond) {
  const [interaction] = await eventOf("interactionCreate", () => member(request));
  return respond(interaction);
}

async function interact(guild, ada) {
  const echo = new d.SlashCommandBuilder()
    .setName("echo")
    .setDescription("Repeats a text")
    .addStringOption((o) => o.setName("text").setDescription("What").setRequired(true).setAutocomplete(true))
    .addIntegerOption((o) => o.setName("times").setDescription("How often"))
    .addUserOption((o) => o.setName("to").setDescription("To whom"));
  const first = await guild.commands.set([echo]);
  assert.deepEqual([...(await guild.commands.set([echo])).keys()], [...first.keys()]);

  await answer("completes", (i) => i.respond([{ name: `${i.options.getFocused()}llo`, value: "hello" }]));
  await member("sees hello");

  const row = (component) => new d.ActionRowBuilder().addComponents(component);
  const components = [
    row(new d.ButtonBuilder().setCustomId("more").setLabel("More").setStyle(d.ButtonStyle.Primary)),
    row(new d.StringSelectMenuBuilder().setCustomId("color").addOptions({ label: "Red", value: "red" })),
  ];
  await answer("runs", async (i) => {
    assert.equal(i.options.getMember("to").id, ada.id);
    assert.ok(i.memberPermissions.has("SendMessages") && i.appPermissions.has("ManageRoles"));
    const content = i.options.getString("text").repeat(i.options.getInteger("times"));
    const { resource } = await i.reply({ content, components, withResponse: true });
    assert.equal(resource.message.id, (await i.fetchReply()).id);
  });
  await member("sees hihi");

  await answer("selects", async (i) => {
    await i.deferReply({ flags: d.MessageFlags.Ephemeral });
    await i.editReply(`you chose ${i.values[0]}`);
    await i.followUp({ content: "good choice", flags: d.MessageFlags.Ephemeral });
  });
  await member("sees you chose red");
  await member("sees good choice");

  const input = new d.TextInputBuilder().setCustomId("why").setLabel("Why").setStyle(d.TextInputStyle.Short);
  await answer("presses", (i) => i.showModal(new d.ModalBuilder().setCustomId("form").setTitle("Tell me").addComponents(row(input))));
  await answer("submits", (i) => i.update({ content: `reason: ${i.fields.getTextInputValue("why")}`, components: [] }));
  await member("sees reason: because");
}

async function organize(guild, ada) {
  assert.ok(guild.members.me.permissions.has(["CreateEvents", "ManageEvents"]));
  const channel = await guild.channels.create({ name: "Porch", type: d.ChannelType.GuildVoice });
  const start = Date.parse("2080-01-01T19:00:00Z");
  const [event] = await eventOf("guildScheduledEventCreate", () => guild.scheduledEvents.create({
    name: "Tea",
    channel,
    image: png,
    entityType: d.GuildScheduledEventEntityType.Voice,
    privacyLevel: d.GuildScheduledEventPrivacyLevel.GuildOnly,
    scheduledStartTime: start,
    recurrenceRule: { startAt: start, frequency: d.GuildScheduledEventRecurrenceRuleFrequency.Weekly, interval: 2, byWeekday: [0] },
  }));
  assert.deepEqual([event.channel.id, event.creator.id, event.recurrenceRule.byWeekday], [channel.id, client.user.id, [0]]);
  await download(event.coverImageURL());
  await eventOf("guildScheduledEventUserAdd", () => member("attends"), (e, u) => e.id === event.id && u.id === ada.id);
  assert.equal((await event.fetchSubscribers({ withMember: true })).first().member.id, ada.id);
  assert.equal((await guild.scheduledEvents.fetch()).first().userCount, 1);

  const setStatus = (name) => eventOf("guildScheduledEventUpdate", () => event.setStatus(d.GuildScheduledEventStatus[name]));
  await setStatus("Active");
  await setStatus("Completed");
  assert.ok(event.isScheduled() && event.scheduledStartTimestamp === start + 14 * 86_400_000);
  await eventOf("guildScheduledEventUpdate", () => event.edit({ image: null, recurrenceRule: null }));
  assert.deepEqual([event.image, event.recurrenceRule], [null, null]);
  await setStatus("Canceled");
  await assert.rejects(event.setName("Coffee"), { code: 180000 });
  await eventOf("guildScheduledEventDelete", () => event.delete());
  await assert.rejects(guild.scheduledEvents.fetch(event.id), { code: 10070 });
  for (const change of ["Create", "Update", "Delete"]) {
    const log = await guild.fetchAuditLogs({ type: d.AuditLogEvent[`GuildScheduledEvent${change}`] });
    assert.equal(log.entries.first().targetId, event.id);
  }
}

async function manage(guild, general, ada) {
  const role = await guild.roles.create({ name: "Early Bird", colors: { primaryColor: 0xff8800 }, permissions: [], hoist: true });
  assert.ok(guild.roles.cache.get(role.id).editable);
  await eventOf("guildMemberUpdate", () => ada.roles.add(role), (_, m) => m.roles.cache.has(role.id));
  await ada.setNickname("Countess");
  assert.ok((await ada.timeout(600_000, "noise")).isCommunicationDisabled());
  await ada.timeout(null);
  assert.equal((await ada.fetch()).nickname, "Countess");
  await assert.rejects(role.setPermissions(["ManageGuild"]), { code: 50013 });

  const category = await guild.channels.create({ name: "Tickets", type: d.ChannelType.GuildCategory });
  const ticket = await guild.channels.create({
    name: "ticket-1",
    parent: category,
    topic: "Help",
    permissionOverwrites: [{ id: guild.id, deny: ["ViewChannel"] }, { id: client.user.id, allow: ["ViewChannel"] }],
  });
  assert.ok(ticket.parentId === category.id && !ticket.permissionsFor(ada).has("ViewChannel"));
  await eventOf("channelUpdate", () => ticket.permissionOverwrites.create(role, { ViewChannel: true }), (_, c) =>
    c.permissionsFor(ada.id).has("ViewChannel"));
  await eventOf("channelDelete", () => ticket.delete(), (c) => c.id === ticket.id);

  const rules = await general.send("the rules");
  await eventOf("channelPinsUpdate", () => rules.pin());
  assert.equal((await general.messages.fetchPins()).items[0].message.id, rules.id);
  const thread = await rules.startThread({ name: "Questions" });
  await eventOf("messageCreate", () => thread.send("ask here"), (m) => m.channel.isThread() && m.channel.name === "Questions");

  const forum = await guild.channels.create({ name: "help", type: d.ChannelType.GuildForum, availableTags: [{ name: "Bug" }] });
  const post = await forum.threads.create({ name: "It broke", message: { content: "how?" }, appliedTags: [forum.availableTags[0].id] });
  assert.equal((await post.fetchStarterMessage()).content, "how?");
  assert.ok((await post.setLocked()).locked);

  const emoji = await guild.emojis.create({ name: "dot", attachment: png });
  await download(emoji.imageURL());
  await eventOf("messageReactionAdd", () => rules.react(emoji), (r) => r.emoji.id === emoji.id);

  const [sticker] = await eventOf("stickerCreate", () => guild.stickers.create({ file: png, name: "Big dot", tags: "dot" }));
  await download(sticker.url);
  const [stuck] = await eventOf("messageCreate", () => general.send({ stickers: [sticker] }), (m) => m.stickers.has(sticker.id));
  assert.equal((await stuck.stickers.first().fetch()).tags, "dot");
  await eventOf("stickerDelete", () => sticker.delete());

  const poll = await general.send({ poll: { question: { text: "Tea?" }, answers: [{ text: "Yes" }, { text: "No" }], duration: 1 } });
  const [choice, voter] = await eventOf("messagePollVoteAdd", () => member("votes"));
  assert.deepEqual([choice.text, voter], ["Yes", ada.id]);
  assert.equal((await poll.poll.end()).poll.answers.first().voteCount, 1);

  const webhook = await general.createWebhook({ name: "Bridge" });
  const [bridged] = await eventOf("messageCreate", () => webhook.send({ content: "from afar", username: "Grace" }), (m) => m.webhookId);
  assert.deepEqual([bridged.webhookId, bridged.author.username], [webhook.id, "Grace"]);

  const [guest] = await eventOf("guildMemberAdd", () => member("invites"));
  assert.ok(guest.kickable && guest.bannable);
  await eventOf("guildMemberRemove", () => guest.kick("bye"), (m) => m.id === guest.id);
  await eventOf("guildBanAdd", () => guild.bans.create(guest.id, { reason: "für immer" }));
  assert.equal((await guild.bans.fetch({ user: guest.id, force: true })).reason, "für immer");
  await eventOf("guildBanRemove", () => guild.bans.remove(guest.id));
  const log = await guild.fetchAuditLogs({ type: d.AuditLogEvent.MemberKick });
  assert.deepEqual([log.entries.first().targetId, log.entries.first().reason], [guest.id, "bye"]);
  await eventOf("roleDelete", () => role.delete());
}

async function tour() {
  await eventOf("clientReady", () => client.login(process.env.BOT_TOKEN));
  const guild = client.guilds.cache.first();
  const general = guild.channels.cache.find((c) => c.name === "general");
  const ada = await talk(guild, general);
  await interact(guild, ada);
  await organize(guild, ada);
  await manage(guild, general, ada);
  await client.destroy();
  process.exit();
}

tour();

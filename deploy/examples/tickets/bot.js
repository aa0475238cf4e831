// @ts-check
// Support tickets: /tickets posts a button, and a member who presses it gets a private channel with the support team.
//
//   npm install
//   BOT_TOKEN=... rookery bot run --server URL -- node bot.js

import {
  ActionRowBuilder,
  ButtonBuilder,
  ButtonStyle,
  ChannelType,
  Client,
  EmbedBuilder,
  Events,
  GatewayIntentBits,
  LabelBuilder,
  MessageFlags,
  ModalBuilder,
  PermissionFlagsBits,
  SlashCommandBuilder,
  TextInputBuilder,
  TextInputStyle,
} from "discord.js";

const token = process.env.BOT_TOKEN;
if (!token) throw new Error("Set BOT_TOKEN");

const client = new Client({ intents: [GatewayIntentBits.Guilds] });

const permissions = PermissionFlagsBits.ManageChannels | PermissionFlagsBits.ManageRoles;

const command = new SlashCommandBuilder()
  .setName("tickets")
  .setDescription("Post a button that opens a support ticket")
  .setDefaultMemberPermissions(PermissionFlagsBits.ManageChannels)
  .addRoleOption((option) => option.setName("team").setDescription("Who answers the tickets").setRequired(true));

/** @type {(id: string, label: string, style: ButtonStyle) => ActionRowBuilder<ButtonBuilder>} */
const button = (id, label, style) =>
  new ActionRowBuilder({ components: [new ButtonBuilder().setCustomId(id).setLabel(label).setStyle(style)] });

/** @param {import("discord.js").ChatInputCommandInteraction<"cached">} interaction */
async function postPanel(interaction) {
  const team = interaction.options.getRole("team", true);
  await interaction.reply({
    embeds: [new EmbedBuilder().setTitle("Need help?").setDescription(`Only you and ${team} will see your ticket.`)],
    components: [button(`open:${team.id}`, "Open a ticket", ButtonStyle.Primary)],
  });
}

/** @param {import("discord.js").ButtonInteraction<"cached">} interaction */
async function askForProblem(interaction) {
  const input = new TextInputBuilder().setCustomId("problem").setStyle(TextInputStyle.Paragraph).setMaxLength(1000);
  const field = new LabelBuilder().setLabel("What happened?").setTextInputComponent(input);
  await interaction.showModal(new ModalBuilder().setCustomId(interaction.customId).setTitle("New ticket").addLabelComponents(field));
}

/** @param {import("discord.js").ModalSubmitInteraction<"cached">} interaction */
async function openTicket(interaction) {
  await interaction.deferReply({ flags: MessageFlags.Ephemeral });
  const { guild, user } = interaction;
  const teamId = interaction.customId.slice("open:".length);
  const access = [PermissionFlagsBits.ViewChannel, PermissionFlagsBits.SendMessages];
  const channel = await guild.channels.create({
    name: `ticket-${user.username}`,
    type: ChannelType.GuildText,
    permissionOverwrites: [
      { id: guild.roles.everyone, deny: [PermissionFlagsBits.ViewChannel] },
      { id: teamId, allow: access },
      { id: user, allow: access },
      { id: interaction.client.user, allow: access },
    ],
  });
  await channel.send({
    content: `<@&${teamId}>, ${user} needs help.`,
    embeds: [new EmbedBuilder().setDescription(interaction.fields.getTextInputValue("problem"))],
    components: [button("close", "Close ticket", ButtonStyle.Danger)],
  });
  await interaction.editReply(`Your ticket is open: ${channel}`);
}

/** @param {import("discord.js").ButtonInteraction<"cached">} interaction */
async function closeTicket(interaction) {
  await interaction.deferUpdate();
  await interaction.channel?.delete(`Closed by ${interaction.user.username}`);
}

/** @type {(interaction: import("discord.js").RepliableInteraction, error: unknown) => Promise<void>} */
async function reportFailure(interaction, error) {
  const content = `That didn't work (${error instanceof Error ? error.message : error}). Ask an admin to check my permissions.`;
  if (interaction.deferred || interaction.replied) await interaction.followUp({ content, flags: MessageFlags.Ephemeral });
  else await interaction.reply({ content, flags: MessageFlags.Ephemeral });
}

client.on(Events.InteractionCreate, async (interaction) => {
  if (!interaction.inCachedGuild()) return;
  try {
    if (interaction.isChatInputCommand()) await postPanel(interaction);
    else if (interaction.isModalSubmit()) await openTicket(interaction);
    else if (interaction.isButton()) await (interaction.customId === "close" ? closeTicket : askForProblem)(interaction);
  } catch (error) {
    console.error(error);
    if (interaction.isRepliable()) await reportFailure(interaction, error);
  }
});

client.once(Events.ClientReady, async ({ application, user }) => {
  await application.commands.set([command]);
  const link = `/oauth2/authorize?client_id=${application.id}&permissions=${permissions}`;
  console.log(`Logged in as ${user.username}. Add it to a community: ${link}`);
});

client.on(Events.Error, console.error);
await client.login(token);

"""The tour of TestDiscordLibraries with discord.py. Its twins are tour.js and discordgo/tour.go."""

import asyncio
import base64
import datetime
import io
import logging
import os
import sys

import discord
from discord import app_commands

exec(os.environ["SETUP"])

PNG = base64.b64decode(os.environ["PNG"])
client = discord.Client(intents=discord.Intents.all(), guild_ready_timeout=0.5)
tree = app_commands.CommandTree(client)


class FailOnError(logging.Handler):
    """The library only logs what goes wrong in a callback."""

    def emit(self, record):
        print(self.format(record), file=sys.stderr, flush=True)
        if record.levelno >= logging.ERROR:
            os._exit(1)


async def member(request):
    """Has the test do something as a person, and waits until it is done."""
    print(request, flush=True)
    await asyncio.to_thread(sys.stdin.readline)


async def event_of(name, act, matches=None):
    """Returns the first matching event that arrives once act has begun."""
    event = client.wait_for(name, check=matches)
    await act
    print(f"waiting for {name}", file=sys.stderr, flush=True)
    return await event


async def expect_error(code, act):
    try:
        await act
    except discord.HTTPException as error:
        assert error.code == code, error
    else:
        raise AssertionError(f"no error {code}")


async def talk(guild, general):
    permissions = general.permissions_for(guild.me)
    assert permissions.send_messages and permissions.manage_roles and not permissions.administrator
    assert len(await guild.chunk()) == guild.member_count == len([m async for m in guild.fetch_members()])

    ping = await event_of("message", member("says ping"), lambda m: m.content == "ping")
    ada = ping.author
    assert not ada.bot and ada.joined_at and discord.utils.utcnow() - ping.created_at < datetime.timedelta(hours=1)
    assert await ada.display_avatar.read()
    await general.typing()

    text = f"pong {ada.mention} in {general.mention} **now** <t:1700000000:R>"
    embed = discord.Embed(title="Status", color=0x00FF00, timestamp=discord.utils.utcnow()).add_field(name="Load", value="low")
    pong = await ping.reply(text, embed=embed, file=discord.File(io.BytesIO(b"hello"), "note.txt"))
    await member("sees pong")
    fetched = await general.fetch_message(pong.id)
    assert fetched.content == text and fetched.reference.resolved.id == ping.id and ada in fetched.mentions
    assert fetched.embeds[0].fields[0].value == "low" and await fetched.attachments[0].read() == b"hello"
    await event_of("raw_message_edit", pong.edit(content="edited"), lambda e: e.data["content"] == "edited")

    reaction, user = await event_of("reaction_add", member("reacts 👍"))
    assert (reaction.message.id, reaction.emoji, user.id) == (pong.id, "👍", ada.id)
    await pong.add_reaction("👍")
    assert len([u async for u in reaction.users(limit=10)]) == 2
    await event_of("raw_reaction_remove", reaction.remove(ada), lambda e: e.user_id == ada.id)
    await event_of("raw_reaction_clear", pong.clear_reactions())

    extra = [await general.send("one"), await general.send("two")]
    assert [m.content async for m in general.history(after=pong)] == ["one", "two"]
    await event_of("raw_bulk_message_delete", general.purge(after=pong), lambda e: len(e.message_ids) == 2)
    await expect_error(10008, general.fetch_message(extra[0].id))

    await ada.send("psst")
    await event_of("message", member("answers psst"), lambda m: m.guild is None and m.author.id == ada.id)
    return ada


class Form(discord.ui.Modal, title="Tell me"):
    why = discord.ui.TextInput(label="Why", custom_id="why")

    async def on_submit(self, interaction):
        await interaction.response.edit_message(content=f"reason: {self.why}", view=None)


class Controls(discord.ui.View):
    @discord.ui.button(label="More", custom_id="more")
    async def more(self, interaction, _):
        await interaction.response.send_modal(Form())

    @discord.ui.select(custom_id="color", options=[discord.SelectOption(label="Red", value="red")])
    async def color(self, interaction, select):
        await interaction.response.defer(ephemeral=True, thinking=True)
        await interaction.edit_original_response(content=f"you chose {select.values[0]}")
        await interaction.followup.send("good choice", ephemeral=True)


async def interact(guild, ada):
    @tree.command(description="Repeats a text", guild=guild)
    async def echo(interaction, text: str, times: int = 1, to: discord.Member = None):
        assert to.id == ada.id and interaction.permissions.send_messages and interaction.app_permissions.manage_roles
        await interaction.response.send_message(text * times, view=Controls())

    @echo.autocomplete("text")
    async def complete(_, typed):
        return [app_commands.Choice(name=f"{typed}llo", value="hello")]

    first = await tree.sync(guild=guild)
    assert (await tree.sync(guild=guild))[0].id == first[0].id

    await member("completes")
    await member("sees hello")
    await event_of("app_command_completion", member("runs"))
    for request in ["sees hihi", "selects", "sees you chose red", "sees good choice", "presses", "submits", "sees reason: because"]:
        await member(request)


async def organize(guild, ada):
    day = datetime.timedelta(days=1)
    start = discord.utils.utcnow() + day
    place = {"entity_type": discord.EntityType.external, "location": "Park", "end_time": start + day}
    event = await event_of("scheduled_event_create", guild.create_scheduled_event(name="Walk", start_time=start, image=PNG, **place))
    assert (event.location, event.start_time) == ("Park", start.replace(microsecond=0))
    assert await event.cover_image.read()
    await event_of("scheduled_event_user_add", member("attends"))
    assert [user.id async for user in event.users()] == [ada.id]
    await event_of("scheduled_event_update", event.edit(name="Hike", **place))
    assert [(e.name, e.user_count) for e in await guild.fetch_scheduled_events()] == [("Hike", 1)]
    edits = [(e.before.name, e.after.name) async for e in guild.audit_logs(action=discord.AuditLogAction.scheduled_event_update)]
    assert edits == [("Walk", "Hike")], edits
    await event_of("scheduled_event_delete", event.delete())


async def manage(guild, general, ada):
    role = await event_of("guild_role_create", guild.create_role(name="Early Bird", color=0xFF8800, hoist=True))
    await event_of("member_update", ada.add_roles(role), lambda _, m: role in m.roles)
    assert role.is_assignable()
    assert (await ada.edit(nick="Countess")).nick == "Countess"
    await ada.timeout(datetime.timedelta(minutes=10), reason="noise")
    assert (await guild.fetch_member(ada.id)).is_timed_out()
    await ada.timeout(None)
    await expect_error(50013, role.edit(permissions=discord.Permissions(manage_guild=True)))

    category = await guild.create_category("Tickets")
    hidden = {guild.default_role: discord.PermissionOverwrite(view_channel=False), guild.me: discord.PermissionOverwrite(view_channel=True)}
    ticket = await guild.create_text_channel("ticket-1", category=category, topic="Help", overwrites=hidden)
    assert ticket.category_id == category.id and not ticket.permissions_for(ada).view_channel
    await event_of("guild_channel_update", ticket.set_permissions(role, view_channel=True), lambda _, c: c.permissions_for(ada).view_channel)
    await event_of("guild_channel_delete", ticket.delete(), lambda c: c.id == ticket.id)

    rules = await general.send("the rules")
    await event_of("guild_channel_pins_update", rules.pin())
    assert (await general.pins())[0].id == rules.id
    thread = await rules.create_thread(name="Questions")
    await event_of("message", thread.send("ask here"), lambda m: isinstance(m.channel, discord.Thread) and m.channel.name == "Questions")

    forum = await guild.create_forum("help", available_tags=[discord.ForumTag(name="Bug")])
    post, starter = await forum.create_thread(name="It broke", content="how?", applied_tags=forum.available_tags)
    assert starter.content == "how?" and (await post.edit(locked=True)).locked

    emoji = await guild.create_custom_emoji(name="dot", image=PNG)
    assert await emoji.read()
    await event_of("raw_reaction_add", rules.add_reaction(emoji), lambda e: e.emoji.id == emoji.id)

    sticker = await guild.create_sticker(name="Big dot", description="Round", emoji="dot", file=discord.File(io.BytesIO(PNG), "dot.png"))
    assert await sticker.read() and (await sticker.edit(name="Dot")).description == "Round"
    assert (await event_of("message", general.send(stickers=[sticker]), lambda m: m.stickers)).stickers[0].name == "Dot"

    webhook = await general.create_webhook(name="Bridge")
    bridged = await event_of("message", webhook.send("from afar", username="Grace"), lambda m: m.webhook_id)
    assert (bridged.webhook_id, bridged.author.name) == (webhook.id, "Grace")

    guest = await event_of("member_join", member("invites"))
    await event_of("member_remove", guest.kick(reason="bye"), lambda m: m.id == guest.id)
    await event_of("member_ban", guild.ban(guest, reason="für immer"))
    assert [ban.reason async for ban in guild.bans()] == ["für immer"]
    await event_of("member_unban", guild.unban(guest))
    kicks = [(e.target.id, e.reason) async for e in guild.audit_logs(action=discord.AuditLogAction.kick)]
    assert kicks == [(guest.id, "bye")], kicks
    await event_of("guild_role_delete", role.delete())


async def tour():
    await client.wait_until_ready()
    while not client.guilds or client.guilds[0].unavailable:  # on a busy machine it can come after guild_ready_timeout
        await client.wait_for("guild_available")
    guild = client.guilds[0]
    general = discord.utils.get(guild.text_channels, name="general")
    ada = await talk(guild, general)
    await interact(guild, ada)
    await organize(guild, ada)
    await manage(guild, general, ada)
    await client.close()


async def main():
    logging.getLogger().addHandler(FailOnError())
    async with client:
        await client.login(os.environ["BOT_TOKEN"])
        await asyncio.gather(client.connect(), tour())


asyncio.run(main())

"""Reaction roles: /rolemenu posts a message, and members who react to it get a role.

    pip install discord.py
    BOT_TOKEN=... rookery bot run --server URL -- python3 bot.py
"""

import os

import discord
from discord import app_commands

PERMISSIONS = discord.Permissions(manage_roles=True)
CHECK_MARK = "\N{WHITE HEAVY CHECK MARK}"
MENU_START = f"React with {CHECK_MARK} to get "

client = discord.Client(intents=discord.Intents.default())
commands = app_commands.CommandTree(client)


@commands.command(description="Post a message that gives a role to everyone who reacts")
@app_commands.describe(role="The role to give")
@app_commands.default_permissions(manage_roles=True)
@app_commands.guild_only()
async def rolemenu(interaction: discord.Interaction, role: discord.Role) -> None:
    if not role.is_assignable():
        await interaction.response.send_message(f"Move my role above {role.mention} first.", ephemeral=True)
        return
    await interaction.response.send_message(MENU_START + role.mention, allowed_mentions=discord.AllowedMentions.none())
    menu = await interaction.original_response()
    await menu.add_reaction(CHECK_MARK)


async def role_of_menu(reaction: discord.RawReactionActionEvent) -> discord.Role | None:
    """Returns the role that the message names, so the bot needs no database."""
    guild = client.get_guild(reaction.guild_id or 0)
    if guild is None or reaction.emoji.name != CHECK_MARK or reaction.user_id == guild.me.id:
        return None
    message = await client.get_partial_messageable(reaction.channel_id).fetch_message(reaction.message_id)
    if message.author.id != guild.me.id or not message.content.startswith(MENU_START):
        return None
    return guild.get_role(message.raw_role_mentions[0])


@client.event
async def on_raw_reaction_add(reaction: discord.RawReactionActionEvent) -> None:
    if (role := await role_of_menu(reaction)) and reaction.member:
        await reaction.member.add_roles(role, reason="Role menu")


@client.event
async def on_raw_reaction_remove(reaction: discord.RawReactionActionEvent) -> None:
    if role := await role_of_menu(reaction):
        member = await role.guild.fetch_member(reaction.user_id)
        await member.remove_roles(role, reason="Role menu")


@client.event
async def on_ready() -> None:
    await commands.sync()
    link = f"/oauth2/authorize?client_id={client.application_id}&permissions={PERMISSIONS.value}"
    print(f"Logged in as {client.user}. Add it to a community: {link}", flush=True)


client.run(os.environ["BOT_TOKEN"])

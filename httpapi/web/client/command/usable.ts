import type { BotCommand } from "../sdk/types";
import { type Conversation, conversationFields } from "../state/conversation";
import { resource } from "../state/loader";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { authorOf } from "../state/user";
import { text } from "../text";
import { on, read } from "../wire/connection";

const lists = resource<readonly BotCommand[]>({
  subject: "commands",
  maxAge: 10_000, // not every change of the user's or a bot's permissions has an event
  maxKeys: 20,
  load: async (key) => (await read("command.list", JSON.parse(key))).commands,
});

/** The commands that the user can use in a conversation. */
export const commandsIn = (where: Conversation) => lists.at(JSON.stringify(conversationFields(where)));

function invalidateAll() {
  for (const list of lists.all().values()) list.invalidate();
}
for (const event of ["commandsChanged", "roleCreated", "roleUpdated", "roleDeleted", "channelUpdated"] as const)
  on(event, invalidateAll);
for (const event of ["roleAssigned", "roleUnassigned"] as const)
  on(event, ({ userId }) => userId === me.peek()?.id && invalidateAll());

/** The name of a bot in the open conversation. */
export const botName = (authorId: string | null) => nameHere(authorOf({ authorId })) || text.message.bot;

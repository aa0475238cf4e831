import { Bot } from "lucide";
import { MenuItem, Submenu } from "../parts/menu";
import type { BotCommand } from "../sdk/types";
import { hasBots } from "../state/bot-answer";
import { channelOf } from "../state/channel";
import type { Conversation } from "../state/conversation";
import { narrow, panel } from "../state/panel";
import { lacks } from "../state/permission";
import { text } from "../text";
import { labelOf } from "./catalog";
import * as css from "./menu.module.css";
import { BotAvatar } from "./offer";
import { runCommand } from "./run";
import { botName, commandsIn } from "./usable";

interface Props {
  type: "USER" | "MESSAGE";
  /** The user or message. */
  targetId: string;
  where: Conversation;
  /** In a thread, the id of its first message. */
  parentId?: string;
  onDone?: () => void;
}

/** The commands of bots in the menu of a user or message. */
export function CommandSubmenu({ type, targetId, where, parentId, onDone }: Props) {
  if (!hasBots(where)) return null; // this saves the request for the commands
  const channel = channelOf(where.id);
  const open = panel.value;
  // A forum shows no messages outside of its posts.
  const parentMessageId = parentId ?? (channel?.forum && open?.show === "thread" ? open.parentId : undefined);
  if (
    channel &&
    (lacks(parentMessageId ? "REPLY_IN_THREADS" : "CREATE_MESSAGE", channel) || (channel.forum && !parentMessageId))
  )
    return null;
  const usable = commandsIn(where).value?.filter((command) => command.type === type) ?? [];
  if (usable.length === 0) return null;
  const run = (command: BotCommand) => {
    onDone?.();
    if (narrow.peek() && open?.show === "members") panel.value = undefined; // it would cover the answer
    const request = { commandId: command.id, targetId, parentMessageId };
    runCommand({ where, botId: command.botId, label: labelOf(command), request });
  };
  return (
    <Submenu icon={Bot} label={text.command.commands}>
      {usable.map((command) => (
        <MenuItem key={command.id} onClick={() => run(command)}>
          <BotAvatar id={command.botId} />
          <bdi>{labelOf(command)}</bdi> <small class={css.bot}>{botName(command.botId)}</small>
        </MenuItem>
      ))}
    </Submenu>
  );
}

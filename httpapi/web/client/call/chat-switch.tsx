import { MessageSquare, MessageSquareOff } from "lucide";
import { IconButton } from "../parts/button";
import { type Call, lacksInCall } from "../state/call";
import { marksOfChannel } from "../state/marks";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { remember } from "../wire/memory";
import { hidesChat } from "./channel";
import * as css from "./chat-switch.module.css";

// The chat is shown only at its conversation's address, so it isn't marked as read while the call fills the page.

export function ShowChat({ of: { where, community } }: { of: Call }) {
  if (lacksInCall("READ_MESSAGE")) return null;
  const { isUnread, mentions } = marksOfChannel({ id: where.id, archivedAt: null });
  const hasNews = isUnread || mentions > 0;
  const show = () => {
    if (community) remember(hidesChat, undefined);
    go(community ? pathOf.channel(community, where.id) : pathOf.group(where.id));
  };
  const label = hasNews ? `${text.call.toMessages}, ${text.common.unread}` : text.call.toMessages;
  return <IconButton class={hasNews ? css.unread : ""} icon={MessageSquare} label={label} onClick={show} />;
}

export function HideChat() {
  const hide = () => {
    remember(hidesChat, "yes");
    go("/call");
  };
  return <IconButton icon={MessageSquareOff} label={text.call.hideChat} onClick={hide} />;
}

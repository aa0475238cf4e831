import { Copy, type IconNode, Link, MailOpen, MessagesSquare, Pencil, Pin, PinOff, SmilePlus, Trash2 } from "lucide";
import { pickEmoji } from "../emoji/pick";
import { copyAndConfirm } from "../parts/clipboard";
import { toastFailure } from "../parts/toast";
import { conversationOf } from "../state/conversation";
import { startEdit } from "../state/editing";
import { me } from "../state/me";
import { panel } from "../state/panel";
import { may } from "../state/permission";
import { pin, unpin } from "../state/pin";
import { addReaction } from "../state/reaction";
import { pathOf } from "../state/route";
import { markUnreadFrom } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import type { Action, Message } from "../wire/types";
import { confirmDelete } from "./delete-message";

/** An action that the user can do with a message. */
export interface MessageAction {
  icon: IconNode;
  label: string;
  /** The key for the action while the message has the focus. */
  key?: string;
  danger?: boolean;
  /** `anchor` is the element beside which a menu or picker opens. */
  run: (anchor: Element) => void;
}

/** The actions that the user may do with a message, in the order of the menu. */
export function actionsFor(message: Message, messages: MessageWindow, communityId?: string): MessageAction[] {
  const own = message.authorId !== null && message.authorId === me.value?.id;
  const channel = communityId === undefined ? undefined : { id: messages.conversation.id, communityId };
  // In direct messages every member may write, and nobody may moderate.
  const allowed = (permission: Action) => !channel || may(permission, channel);
  // Users who may delete any message have another entry in the menu, which asks for a reason (manage/moderate.tsx).
  const mayDelete = channel && may("DELETE_MESSAGE", channel) && !may("DELETE_ANY_MESSAGE", channel);
  const isInThread = messages.parent !== undefined;
  const all: (MessageAction | false | undefined)[] = [
    allowed("CREATE_REACTION") && {
      icon: SmilePlus,
      label: text.chat.react,
      key: "E",
      run: (anchor) => react(message, anchor),
    },
    !isInThread &&
      allowed("CREATE_MESSAGE") && {
        icon: MessagesSquare,
        label: text.chat.reply,
        key: "T",
        run: () => {
          panel.value = { show: "thread", parentId: message.id };
        },
      },
    own && { icon: Pencil, label: text.chat.edit, run: () => startEdit(message.id) },
    { icon: Copy, label: text.chat.copyText, key: "C", run: () => copyAndConfirm(plainText(message)) },
    { icon: Link, label: text.chat.copyLink, key: "L", run: () => copyAndConfirm(linkTo(message, communityId)) },
    message.parentMessageId === null &&
      channel &&
      may(message.pinned ? "UNPIN_MESSAGE" : "PIN_MESSAGE", channel) && {
        icon: message.pinned ? PinOff : Pin,
        label: message.pinned ? text.chat.unpin : text.chat.pin,
        key: "P",
        run: () => (message.pinned ? unpin(message) : pin(message)).catch(toastFailure),
      },
    !isInThread && {
      icon: MailOpen,
      label: text.chat.markUnread,
      key: "U",
      run: () => {
        markUnreadFrom(messages.conversation, message.id).catch(toastFailure);
        messages.firstUnread.value = message.id;
      },
    },
    (own || mayDelete) && {
      icon: Trash2,
      label: text.chat.deleteMessage,
      key: "Delete",
      danger: true,
      run: () => confirmDelete(message),
    },
  ];
  return all.filter((action) => typeof action === "object");
}

/** Lets the user choose an emoji, and adds it to a message. */
export async function react(message: Message, anchor: Element) {
  const emoji = await pickEmoji(anchor);
  if (emoji) await addReaction(message, emoji).catch(toastFailure);
}

const plainText = (message: Message) => message.spans.map((span) => span.text ?? "").join("");

function linkTo(message: Message, communityId?: string): string {
  const { id } = conversationOf(message);
  return location.origin + (communityId ? pathOf.channel(communityId, id, message.id) : pathOf.group(id, message.id));
}

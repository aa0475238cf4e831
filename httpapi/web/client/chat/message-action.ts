import {
  AlarmClock,
  Bookmark,
  CircleCheck,
  CircleDashed,
  Copy,
  Eraser,
  Flag,
  Forward as ForwardIcon,
  type IconNode,
  Link,
  ListChecks,
  MailOpen,
  MessagesSquare,
  Pencil,
  Pin,
  PinOff,
  Reply,
  SmilePlus,
  Trash2,
} from "lucide";
import { textBoxFor } from "../composer/focus";
import { pickEmoji } from "../emoji/picker";
import { sourceText } from "../markdown/excerpt";
import { RemoveMessage } from "../moderation/remove-message";
import { ReportDialog } from "../moderation/report-dialog";
import { copyAndConfirm } from "../parts/clipboard";
import { openDialog, openDialogOnDemand } from "../parts/open";
import { toast, toastFailure } from "../parts/toast";
import type { Action, Message } from "../sdk/types";
import { conversationOf } from "../state/conversation";
import { isEditable, startEdit } from "../state/editing";
import { isFromServer, ownSpans, shownSpans } from "../state/extra";
import { me } from "../state/me";
import { panel } from "../state/panel";
import { may } from "../state/permission";
import { setPinned } from "../state/pin";
import { addReaction } from "../state/reaction";
import { setReplyTarget } from "../state/reply";
import { pathOf } from "../state/route";
import { removeSaved, savedIds, saveMessage } from "../state/saved";
import { listOf, toggleSelected } from "../state/selection";
import { answerId, thread } from "../state/thread";
import { changeThread, channelAround, mayChangeThread } from "../state/thread-name";
import { markUnreadFrom } from "../state/unread";
import { isDeleted } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { confirmDelete } from "./delete-message";

/** An action that the user can do with a message. */
export interface MessageAction {
  icon: IconNode;
  label: string;
  /** Where the menu has the action. "more" and "moderate" are submenus. */
  group: "react" | "respond" | "keep" | "more" | "moderate" | "last";
  /** The key for the action while the message has the focus. */
  key?: string;
  danger?: boolean;
  /** Whether the toolbar of a message has a button for the action. */
  inToolbar?: boolean;
  /** `anchor` is the element beside which a menu or picker opens. */
  run: (anchor: Element) => void;
}

/** The actions that the user may do with a message, in their order within each group. */
export function actionsFor(message: Message, messages: MessageWindow, communityId?: string): MessageAction[] {
  const own = message.authorId !== null && message.authorId === me.value?.id;
  const channel = communityId === undefined ? undefined : { id: messages.conversation.id, communityId };
  // In direct messages every member may write, and nobody may moderate.
  const allowed = (permission: Action) => !channel || may(permission, channel);
  const mayModerate = channel && may("DELETE_ANY_MESSAGE", channel);
  // Users who may delete any message have another entry in the menu, which asks for a reason.
  const mayDelete = channel && may("DELETE_MESSAGE", channel) && !mayModerate;
  const isInThread = messages.parent !== undefined;
  const isLockedOut = isInThread && thread.value?.parent.extra?.thread?.locked && !allowed("MANAGE_THREADS");
  const mayWrite = allowed(isInThread ? "REPLY_IN_THREADS" : "CREATE_MESSAGE");
  const all: (MessageAction | false | undefined)[] = [
    allowed("CREATE_REACTION") && {
      icon: SmilePlus,
      label: text.chat.react,
      group: "react",
      key: "E",
      inToolbar: true,
      run: (anchor) => react(message, anchor),
    },
    !isLockedOut &&
      mayWrite && {
        icon: Reply,
        label: text.chat.reply,
        group: "respond",
        key: "R",
        inToolbar: true,
        run: (anchor) => startReply(message, messages, anchor),
      },
    !isInThread &&
      allowed("REPLY_IN_THREADS") && {
        icon: MessagesSquare,
        label: text.chat.replyInThread,
        group: "respond",
        key: "T",
        inToolbar: true,
        run: () => {
          panel.value = { show: "thread", parentId: message.id };
        },
      },
    !message.extra?.announces && answerAction(message),
    canForward(message) && {
      icon: ForwardIcon,
      label: text.chat.forward,
      group: "respond",
      key: "F",
      run: () => openDialogOnDemand(async () => (await import("./forward")).Forward, { message }),
    },
    isEditable(message) &&
      allowed(message.parentMessageId ? "REPLY_IN_THREADS" : "CREATE_MESSAGE") && {
        icon: Pencil,
        label: text.chat.edit,
        group: "respond",
        inToolbar: true,
        run: () => startEdit(message.id, isInThread),
      },
    {
      icon: Copy,
      label: text.chat.copyText,
      group: "keep",
      key: "C",
      run: () => copyAndConfirm(sourceText(ownSpans(message)) || sourceText(shownSpans(message))),
    },
    {
      icon: Link,
      label: text.chat.copyLink,
      group: "keep",
      key: "L",
      run: () => copyAndConfirm(linkTo(message, communityId)),
    },
    allowed(message.pinned ? "UNPIN_MESSAGE" : "PIN_MESSAGE") && {
      icon: message.pinned ? PinOff : Pin,
      label: message.pinned ? text.chat.unpin : text.chat.pin,
      group: "keep",
      key: "P",
      run: () => setPinned(message, !message.pinned).catch(toastFailure),
    },
    saveAction(message),
    {
      icon: AlarmClock,
      label: text.saved.remindMe,
      group: "more",
      run: () =>
        openDialogOnDemand(async () => (await import("../notice/remind-dialog")).RemindDialog, {
          messageId: message.id,
        }),
    },
    !isInThread && {
      icon: MailOpen,
      label: text.chat.markUnread,
      group: "more",
      key: "U",
      run: () => {
        markUnreadFrom(messages.conversation, message.id).catch(toastFailure);
        messages.firstUnread.value = message.id;
      },
    },
    mayModerate &&
      (!isInThread || message.parentMessageId !== null) && {
        icon: ListChecks,
        label: text.chat.selectMessages,
        group: own ? "more" : "moderate",
        key: "X",
        run: () => toggleSelected(listOf(message), message.id),
      },
    mayModerate &&
      message.reactions.length > 0 && {
        icon: Eraser,
        label: text.chat.removeReactions,
        group: own ? "more" : "moderate",
        run: () =>
          openDialogOnDemand(async () => (await import("../moderation/remove-reactions")).RemoveReactions, {
            messageId: message.id,
          }),
      },
    mayModerate &&
      !own && {
        icon: Trash2,
        label: text.moderation.removeMessage,
        group: "moderate",
        key: "Delete",
        danger: true,
        run: () => openDialog(RemoveMessage, { message }),
      },
    !own &&
      !message.extra?.thread?.emptied && {
        icon: Flag,
        label: text.chat.report,
        group: mayModerate ? "more" : "last",
        run: () => openDialog(ReportDialog, { about: { message }, communityId }),
      },
    (own || mayDelete) &&
      !message.extra?.memberChange &&
      !(message.extra?.thread?.emptied && message.replyCount > 0) && {
        icon: Trash2,
        label: text.chat.deleteMessage,
        group: "last",
        key: "Delete",
        danger: true,
        run: () => confirmDelete(message),
      },
  ];
  return all.filter((action) => typeof action === "object");
}

function answerAction({ id, parentMessageId }: Message): MessageAction | undefined {
  const post = thread.value?.parent;
  if (post?.id !== parentMessageId || !channelAround(post)?.forum || !mayChangeThread(post)) return undefined;
  const isAccepted = answerId.value === id;
  return {
    icon: isAccepted ? CircleDashed : CircleCheck,
    label: isAccepted ? text.forum.unacceptAnswer : text.forum.acceptAnswer,
    group: "respond",
    inToolbar: true,
    run: () => changeThread(post, isAccepted ? { solved: false } : { answerId: id }).catch(toastFailure),
  };
}

function saveAction({ id }: Message): MessageAction {
  const [label, change, confirmation] = savedIds.value?.includes(id)
    ? [text.saved.remove, removeSaved, text.saved.wasRemoved]
    : [text.saved.save, saveMessage, text.saved.wasSaved];
  return { icon: Bookmark, label, group: "more", run: () => change(id).then(() => toast(confirmation), toastFailure) };
}

export const hasAuthor = (message: Message): message is Message & { authorId: string } =>
  !!message.authorId && !isDeleted(message.authorId);

const canForward = ({ extra }: Message) =>
  !(extra?.poll || isFromServer({ extra }) || extra?.forwarded?.deleted || extra?.thread?.emptied);

/** Makes the draft below a list a reply to a message. Its text box gets the focus, also on touch screens. */
function startReply({ id, authorId, extra }: Message, { parent, conversation }: MessageWindow, anchor: Element) {
  setReplyTarget(parent ?? conversation.id, { id, authorId, name: extra?.name });
  textBoxFor(anchor)?.focus();
}

/** Lets the user choose an emoji, and adds it to a message. */
export async function react(message: Message, anchor: Element) {
  const emoji = await pickEmoji(anchor, { withCustom: true });
  if (emoji) await addReaction(message, emoji).catch(toastFailure);
}

function linkTo(message: Message, communityId?: string): string {
  const { id } = conversationOf(message);
  return location.origin + (communityId ? pathOf.channel(communityId, id, message.id) : pathOf.group(id, message.id));
}

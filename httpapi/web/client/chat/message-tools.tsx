import { signal, useComputed } from "@preact/signals";
import { Ellipsis } from "lucide";
import { createPortal } from "preact";
import { CommandSubmenu } from "../command/menu";
import { AnyEmoji, emojiLabel } from "../emoji/image";
import { quickEmoji } from "../emoji/recent";
import { ModerateSubmenu } from "../moderation/moderate";
import { IconButton } from "../parts/button";
import { CopyId } from "../parts/copy-id";
import { Icon } from "../parts/icon";
import { Menu, MenuItem, Submenu } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { isPrivate } from "../state/bot-answer";
import { editing } from "../state/editing";
import { toggleReaction } from "../state/reaction";
import { shownMessage } from "../state/thread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { actionsFor, hasAuthor, type MessageAction } from "./message-action";
import * as css from "./message-tools.module.css";

// All messages share one toolbar and one menu.

/** A message in a list, with the element that shows it. */
interface MessageInList {
  id: string;
  row: HTMLElement;
  messages: MessageWindow;
  communityId?: string;
}

/** The message with the toolbar, and the one with the open menu. */
const withToolbar = signal<MessageInList | undefined>(undefined);
const withMenu = signal<(MessageInList & { anchor: Element }) | undefined>(undefined);

/** Shows the toolbar at the message to which an element belongs. */
export function showToolbar(target: EventTarget | null, messages: MessageWindow, communityId?: string) {
  const chosen = messageAround(target, messages, communityId);
  if (chosen?.row !== withToolbar.peek()?.row) withToolbar.value = chosen;
}

export function hideToolbar() {
  if (!withMenu.peek()) withToolbar.value = undefined;
}

/** Opens the menu of a message to which an element belongs. */
export function openMenu(target: Element, anchor: Element, messages: MessageWindow, communityId?: string) {
  const chosen = messageAround(target, messages, communityId);
  if (chosen && messageOf(chosen)) withMenu.value = { ...chosen, anchor };
}

/** Finds the message to which an element belongs. */
export function messageAround(
  target: EventTarget | null,
  messages: MessageWindow,
  communityId?: string,
): MessageInList | undefined {
  const row = (target as Element | null)?.closest?.<HTMLElement>("[data-message]");
  return row ? { id: row.dataset.message ?? "", row, messages, communityId } : undefined;
}

const messageOf = ({ messages, id }: MessageInList) => shownMessage(messages, id);

export function MessageTools() {
  const target = withToolbar.value;
  const menu = withMenu.value;
  return (
    <>
      {target?.row.isConnected && createPortal(<Toolbar key={target.id} target={target} />, target.row)}
      {menu && <MessageMenu key={menu.id} target={menu} anchor={menu.anchor} />}
    </>
  );
}

function Toolbar({ target }: { target: MessageInList }) {
  const message = useComputed(() => messageOf(target)).value;
  if (!message || editing.value === message.id) return null;
  const actions = actionsFor(message, target.messages, target.communityId);
  return (
    <div class={css.place}>
      <div class={css.tools} role="toolbar" aria-label={text.chat.message}>
        {actions.some(({ group }) => group === "react") && (
          <>
            <QuickReactions message={message} />
            <i />
          </>
        )}
        {actions
          .filter(({ inToolbar }) => inToolbar)
          .map(({ icon, label, key, run }) => (
            <IconButton key={label} icon={icon} label={label} shortcut={key} onClick={(e) => run(e.currentTarget)} />
          ))}
        <IconButton
          icon={Ellipsis}
          label={text.common.more}
          aria-haspopup="menu"
          onClick={(event) => {
            withMenu.value = { ...target, anchor: event.currentTarget };
          }}
        />
      </div>
    </div>
  );
}

/** Buttons for the emoji that the user has chosen last. */
const QuickReactions = ({ message, onDone }: { message: Message; onDone?: () => void }) =>
  quickEmoji().map((emoji) => (
    <button
      key={emoji}
      type="button"
      role={onDone && "menuitem"}
      class={css.quick}
      aria-label={text.chat.reactWith(emojiLabel(emoji))}
      onClick={() => {
        toggleReaction(message, emoji).catch(toastFailure);
        onDone?.();
      }}
    >
      <AnyEmoji emoji={emoji} />
    </button>
  ));

function MessageMenu({ target, anchor }: { target: MessageInList; anchor: Element }) {
  const message = useComputed(() => messageOf(target)).value;
  const close = () => {
    withMenu.value = undefined;
  };
  if (!message) return null;
  const { messages, communityId } = target;
  const actions = actionsFor(message, messages, communityId);
  const react = actions.find(({ group }) => group === "react");
  const choose = (action: MessageAction) => () => {
    close();
    action.run(target.row);
  };
  const itemsOf = (group: MessageAction["group"]) =>
    actions
      .filter((action) => action.group === group)
      .map((action) => (
        <MenuItem
          key={action.label}
          icon={action.icon}
          danger={action.danger}
          aria-keyshortcuts={action.key}
          onClick={choose(action)}
        >
          <span class={css.label}>{action.label}</span>
          {action.key && <kbd class={css.key} data-key={action.key === "Delete" ? text.chat.deleteKey : action.key} />}
        </MenuItem>
      ));
  return (
    <Menu anchor={anchor} label={text.chat.message} onClose={close}>
      {react && (
        <div class={css.row}>
          <QuickReactions message={message} onDone={close} />
          <button
            type="button"
            role="menuitem"
            class={css.quick}
            aria-label={react.label}
            title={react.label}
            onClick={choose(react)}
          >
            <Icon of={react.icon} />
          </button>
        </div>
      )}
      <hr />
      {itemsOf("respond")}
      <hr />
      {itemsOf("keep")}
      <CommandSubmenu
        type="MESSAGE"
        targetId={message.id}
        where={messages.conversation}
        parentId={messages.parent}
        onDone={close}
      />
      <Submenu icon={Ellipsis} label={text.common.more}>
        {itemsOf("more")}
        {!isPrivate(message) && <CopyId kind="message" id={message.id} communityId={communityId} />}
      </Submenu>
      <hr />
      {itemsOf("last")}
      <ModerateSubmenu
        member={communityId && hasAuthor(message) ? { communityId, userId: message.authorId } : undefined}
        first={itemsOf("moderate")}
      />
    </Menu>
  );
}

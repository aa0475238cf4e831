import { useComputed } from "@preact/signals";
import { Trash2 } from "lucide";
import { useEffect } from "preact/hooks";
import { RemoveMessages } from "../moderation/remove-messages";
import { Button } from "../parts/button";
import { openDialog } from "../parts/open";
import { maxSelected } from "../sdk/limits";
import type { Message } from "../sdk/types";
import { onPageKeys, textFields } from "../state/key";
import { endSelection, listOf, select, selected, selectingIn, toggleSelected } from "../state/selection";
import { authorOf, nameOf } from "../state/user";
import { text } from "../text";
import { clock } from "../text/format";
import * as css from "./selection.module.css";

/** The checkbox of a message. It covers the whole message. Shift+click selects all since the last selected one. */
export function SelectBox({ message }: { message: Message }) {
  const isSelected = useComputed(() => selected.value.has(message.id)).value;
  const choose = (event: MouseEvent) => {
    const box = event.currentTarget as HTMLInputElement;
    const range = event.shiftKey ? idsBetween(box, [...selected.peek()].at(-1), message.id) : [];
    if (range.length > 0) select(listOf(message), range);
    else toggleSelected(listOf(message), message.id);
    box.checked = selected.peek().has(message.id); // the selection may be full
  };
  const name = nameOf(authorOf(message)) || text.chat.deletedUser;
  return (
    <span class={isSelected ? css.selected : css.box}>
      <input
        type="checkbox"
        aria-label={text.moderation.select({ name, time: clock(message.sentAt) })}
        checked={isSelected}
        onClick={choose}
      />
    </span>
  );
}

/** The messages from one to another in the list around a checkbox. It is empty if the first one isn't shown. */
function idsBetween(box: Element, from: string | undefined, to: string): string[] {
  const rows = box.closest("[data-messages]")?.querySelectorAll<HTMLElement>("[data-message]") ?? [];
  const ids = [...rows].map((row) => row.dataset.message ?? "");
  const [start, end] = [ids.indexOf(from ?? ""), ids.indexOf(to)];
  if (start < 0) return [];
  return start < end ? ids.slice(start, end + 1) : ids.slice(end, start + 1).reverse();
}

/** The bar below a list in which messages are being selected. The selection ends when the list closes. */
export function SelectionBar({ list, channelId }: { list: string; channelId: string }) {
  const count = selected.value.size;
  const confirm = () => {
    const messageIds = [...selected.peek()];
    if (messageIds.length > 0) openDialog(RemoveMessages, { channelId, messageIds, onDeleted: endSelection });
  };
  useEffect(() => {
    const toggleFocused = ({ target }: KeyboardEvent) => {
      const row = target as HTMLElement;
      const id = row.dataset.message;
      return !!id && !!row.querySelector(":scope > span > [type=checkbox]") && toggleSelected(list, id);
    };
    const isTyping = ({ target }: KeyboardEvent) => (target as Element).matches(textFields);
    const stopKeys = onPageKeys(
      { Escape: endSelection, Space: toggleFocused, Delete: (event) => !isTyping(event) && confirm() },
      { capture: true },
    );
    return () => {
      stopKeys();
      if (selectingIn.peek() === list) endSelection();
    };
  }, [list]);
  return (
    <div class={css.bar} role="toolbar" aria-label={text.moderation.selection}>
      <span role="status">
        {count < maxSelected ? text.moderation.selected(count) : text.moderation.selectionFull(count)}
      </span>
      <Button kind="quiet" onClick={endSelection}>
        {text.common.cancel}
      </Button>
      <Button kind="danger" icon={Trash2} disabled={count === 0} onClick={confirm}>
        {text.moderation.deleteSelected}
      </Button>
    </div>
  );
}

import { useSignal } from "@preact/signals";
import { Reply } from "lucide";
import type { RefObject } from "preact";
import { createPortal } from "preact";
import { useEffect } from "preact/hooks";
import { direction } from "../parts/direction";
import { Icon } from "../parts/icon";
import { minSwipeDistance, usesSwipes } from "../parts/swipe";
import { overlays } from "../state/key";
import { selectingIn } from "../state/selection";
import { shownMessage } from "../state/thread";
import type { MessageWindow } from "../state/window";
import { actionsFor } from "./message-action";
import * as css from "./reply-swipe.module.css";

/** A message follows the finger this far, in pixels. Lifting the finger there begins the reply. */
const replyDistance = 64;

interface Props {
  list: RefObject<HTMLElement | null>;
  messages: MessageWindow;
  communityId?: string;
}

/** Lets the user reply to a message by swiping it against the reading direction. The other way opens the drawer. */
export function ReplySwipe({ list, messages, communityId }: Props) {
  const drag = useSignal<{ row: HTMLElement; distance: number } | undefined>(undefined);
  useEffect(() => {
    /** Undefined while no swipe is possible. */
    let start: { touch: Touch; row: HTMLElement } | undefined;
    const replyActionOf = (row: HTMLElement) => {
      const message = shownMessage(messages, row.dataset.message ?? "");
      return message && actionsFor(message, messages, communityId).find(({ key }) => key === "R");
    };
    const reset = () => {
      if (start) start.row.style.translate = "";
      start = drag.value = undefined;
    };
    const handleStart = ({ touches }: TouchEvent) => {
      reset();
      const touch = touches.length === 1 ? touches[0] : undefined;
      const row = (touch?.target as Element | undefined)?.closest<HTMLElement>("[data-message]");
      if (touch && row && !selectingIn.peek() && !usesSwipes(touch.target)) start = { touch, row };
    };
    const handleMove = (event: TouchEvent) => {
      const touch = event.touches[0];
      if (!start || !touch) return;
      const { row } = start;
      const moved = (start.touch.clientX - touch.clientX) * direction();
      if (!drag.peek()) {
        const vertical = Math.abs(touch.clientY - start.touch.clientY);
        if (Math.max(Math.abs(moved), vertical) < minSwipeDistance) return;
        if (moved < 2 * vertical || document.querySelector(overlays) || !replyActionOf(row)) return reset();
      }
      drag.value = { row, distance: Math.max(0, Math.min(moved, replyDistance)) };
      row.style.translate = `${-drag.value.distance * direction()}px`;
    };
    const handleEnd = () => {
      const ended = drag.peek();
      reset();
      if (ended?.distance === replyDistance) replyActionOf(ended.row)?.run(ended.row);
    };
    const listening = new AbortController();
    const options = { passive: true, signal: listening.signal };
    list.current?.addEventListener("touchstart", handleStart, options);
    list.current?.addEventListener("touchmove", handleMove, options);
    list.current?.addEventListener("touchend", handleEnd, options);
    list.current?.addEventListener("touchcancel", reset, options);
    list.current?.toggleAttribute("data-swipes", true);
    return () => listening.abort();
  }, [messages, communityId]);
  if (!drag.value) return null;
  const { row, distance } = drag.value;
  return createPortal(
    <span class={distance === replyDistance ? `${css.hint} ${css.ready}` : css.hint} style={{ width: `${distance}px` }}>
      <Icon of={Reply} />
    </span>,
    row,
  );
}

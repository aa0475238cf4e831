import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { toast, toastFailure } from "../parts/toast";
import { firstSince } from "../state/history";
import { onKeys } from "../state/key";
import { recordJump } from "../state/route";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { day } from "../text/format";
import * as css from "./message.module.css";

interface Props {
  /** A time on this day. */
  at: string;
  messages: MessageWindow;
}

/** The line with the date above the first message of a day. A click lets the user go to another date. */
export function DayLine({ at, messages }: Props) {
  const [choosing, setChoosing] = useState(false);
  const go = async (value: string) => {
    setChoosing(false);
    const message = await firstSince(messages.conversation, startOfDay(value));
    if (!message) return toast(text.chat.nothingSince);
    recordJump();
    await messages.goTo(message, { highlight: true });
  };
  return (
    <li class={css.day}>
      {choosing ? (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            const { value } = event.currentTarget.elements.namedItem("date") as HTMLInputElement;
            go(value).catch(toastFailure);
          }}
          onKeyDown={onKeys({ Escape: () => setChoosing(false) })}
          onFocusOut={(event) => {
            if (!event.currentTarget.contains(event.relatedTarget as Node | null)) setChoosing(false);
          }}
        >
          <input
            type="date"
            name="date"
            required
            aria-label={text.chat.jumpToDate}
            max={isoDate(new Date())}
            defaultValue={isoDate(new Date(at))}
            ref={(input) => input?.focus()}
          />
          {/* Safari doesn't focus a pressed button, so the form would lose the focus and close before the click. */}
          <Button type="submit" size="small" onMouseDown={(event) => event.preventDefault()}>
            {text.chat.jump}
          </Button>
        </form>
      ) : (
        <button type="button" title={text.chat.jumpToDate} onClick={() => setChoosing(true)}>
          {day(at)}
        </button>
      )}
    </li>
  );
}

/** Formats a date as "2026-03-14", in the user's time zone. */
const isoDate = (date: Date) =>
  [date.getFullYear(), date.getMonth() + 1, date.getDate()].map((part) => String(part).padStart(2, "0")).join("-");

/** The time at which a date such as "2026-03-14" begins, in the user's time zone. */
function startOfDay(value: string): number {
  const [year = 0, month = 1, date = 1] = value.split("-").map(Number);
  return new Date(year, month - 1, date).getTime();
}

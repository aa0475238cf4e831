import { useEffect, useRef, useState } from "preact/hooks";
import { describeMessage } from "../attachment/describe";
import { ExcerptBoundary } from "../parts/boundary";
import type { Message } from "../sdk/types";
import { nameHere } from "../state/nickname";
import { userOf } from "../state/user";
import { beforeAll, type MessageWindow, type Place, rowsAfter } from "../state/window";
import { text } from "../text";
import { needsNoReading } from "./use-reading";

/** At most one announcement in this time, in ms. */
const pause = 3000;

/** Announces new messages to screen readers: the text of a single message, or the number of several. */
export function Announcer({ messages }: { messages: MessageWindow }) {
  const [announced, setAnnounced] = useState<{ last: Message; count: number }>();
  /** The newest message that needs no announcement; undefined until the end is loaded. */
  const known = useRef<Place | undefined>(undefined);
  const timer = useRef(0);
  const last = messages.loaded.value && messages.atEnd.value ? (messages.rows.value.at(-1) ?? beforeAll) : undefined;
  useEffect(() => {
    known.current ??= last;
    if (!last || last.id === known.current?.id || timer.current) return;
    timer.current = setTimeout(() => {
      timer.current = 0;
      const added = rowsAfter(messages.rows.peek(), known.current ?? last);
      known.current = added.at(-1) ?? known.current;
      const arrived = added.filter((message) => !needsNoReading(message));
      const newest = arrived.at(-1);
      if (newest) setAnnounced({ last: newest, count: arrived.length });
    }, pause);
  }, [last]);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <p class="hidden" aria-live="polite">
      {/* The same words are announced again only in a new element. */}
      <span key={announced?.last.id}>
        <ExcerptBoundary resetOn={announced}>{announced && <Announcement {...announced} />}</ExcerptBoundary>
      </span>
    </p>
  );
}

function Announcement({ last, count }: { last: Message; count: number }) {
  const author = last.extra?.name || nameHere(userOf(last.authorId ?? ""));
  if (count > 1) return text.chat.newBelow(count);
  return text.chat.arrived({ name: author, message: describeMessage(last) || text.chat.newBelow(1) });
}

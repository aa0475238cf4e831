import { useEffect, useRef, useState } from "preact/hooks";
import { excerpt } from "../markdown/excerpt";
import { ExcerptBoundary } from "../parts/boundary";
import { isFolded } from "../state/block";
import { shownSpans } from "../state/extra";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { userOf } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import type { Message } from "../wire/types";

/** At most one announcement in this time, in ms. */
const pause = 3000;

/** Announces new messages to screen readers: the text of a single message, or the number of several. */
export function Announcer({ messages }: { messages: MessageWindow }) {
  const [announced, setAnnounced] = useState<{ last: Message; count: number }>();
  const lastSeen = useRef<string | undefined>(undefined);
  const timer = useRef(0);
  const last = messages.atEnd.value ? messages.rows.value.at(-1) : undefined;
  useEffect(() => {
    if (lastSeen.current === undefined) lastSeen.current = last?.id;
    if (!last || last.id === lastSeen.current || timer.current) return;
    timer.current = setTimeout(() => {
      timer.current = 0;
      const rows = messages.rows.peek();
      const seenIndex = rows.findIndex(({ id }) => id === lastSeen.current);
      const arrived = rows.slice(seenIndex + 1).filter((m) => m.authorId !== me.peek()?.id && !isFolded(m));
      lastSeen.current = rows.at(-1)?.id;
      const newest = arrived.at(-1);
      if (newest) setAnnounced({ last: newest, count: arrived.length });
    }, pause);
  }, [last]);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <p class="hidden" aria-live="polite">
      <ExcerptBoundary resetOn={announced}>{announced && <Announcement {...announced} />}</ExcerptBoundary>
    </p>
  );
}

function Announcement({ last, count }: { last: Message; count: number }) {
  const author = last.extra?.name || nameHere(userOf(last.authorId ?? ""));
  if (count > 1) return text.chat.newBelow(count);
  return text.chat.arrived(author, excerpt(shownSpans(last)));
}

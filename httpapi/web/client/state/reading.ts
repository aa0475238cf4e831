import { computed, effect, signal } from "@preact/signals";
import type { Message } from "../sdk/types";
import { beforeAll, type MessageWindow } from "./window";

export interface Reader {
  /** Whether the user can see the list, and messages arrive as they're sent. */
  isLooking(): boolean;
  /** Whether a message needs no reading, like the user's own. */
  ignores(message: Message): boolean;
}

/**
 * Decides what the user has seen of a conversation, thread or post. Messages are read when the user looks at the end of
 * an up-to-date list. A list gets there by itself only as long as `firstUnseen` stays in view.
 */
export class Reading {
  readonly #messages: MessageWindow;
  readonly #reader: Reader;
  /** The rows that the list has rendered, while its end is in view. */
  readonly #endInView = signal<readonly Message[] | undefined>(undefined);

  /** Whether the list has stopped at `firstUnseen`, and the user hasn't moved it since. */
  readonly hasStopped = signal(false);

  constructor(messages: MessageWindow, reader: Reader) {
    this.#messages = messages;
    this.#reader = reader;
  }

  get #last() {
    return this.#messages.rows.value.at(-1) ?? beforeAll;
  }

  readonly isLookingAtCurrent = computed(
    () => this.#reader.isLooking() && !this.#messages.isStale.value && !this.#messages.isOpening.value,
  );

  readonly firstUnseen = computed(() => this.#messages.unseen().find((message) => !this.#reader.ignores(message))?.id);

  /** Whether the user sees each message as it arrives. */
  readonly isWatching = computed(
    () => this.isLookingAtCurrent.value && this.#endInView.value !== undefined && !this.firstUnseen.value,
  );

  /** The ID of the newest message while the user looks at it; empty in a list without messages. */
  readonly readUpTo = computed(() => {
    const shown = this.#endInView.value;
    if (!shown || !this.isLookingAtCurrent.value || !this.#messages.atEnd.value) return undefined;
    const mayNotFit = this.firstUnseen.value && shown !== this.#messages.rows.value;
    return mayNotFit ? undefined : this.#last.id;
  });

  /** Keeps the window's `lastSeen` up to date until the returned function is called. */
  start(): () => void {
    this.#messages.isWatched = () => this.isWatching.peek();
    const stop = effect(() => {
      if (this.readUpTo.value !== undefined && this.#messages.unseen().length > 0) this.skipToEnd();
    });
    return () => {
      stop();
      this.#endInView.value = undefined;
    };
  }

  /** Call it when the list has rendered these rows or has scrolled, but not while the window is opening. */
  show(rows: readonly Message[], showsEnd: boolean) {
    const { lastSeen, firstUnread, atEnd } = this.#messages;
    if (!lastSeen.peek()) {
      const first = rows.findIndex(({ id }) => id === firstUnread.peek());
      if (first >= 0) lastSeen.value = rows[first - 1] ?? beforeAll;
      else if (atEnd.peek()) lastSeen.value = rows.at(-1) ?? beforeAll;
    }
    this.#endInView.value = showsEnd ? rows : undefined;
  }

  /** Call it when the user has moved the list past the unseen messages. */
  skipToEnd() {
    this.hasStopped.value = false;
    this.#messages.lastSeen.value = this.#last;
  }

  /** Moves a list that has stopped to the last message that the user has read since, on any device. */
  async continueAfter(messageId: string) {
    const messages = this.#messages;
    const find = (rows: readonly Message[]) => rows.find(({ id }) => id === messageId);
    const mayBeAhead = messages.has(messageId) ? find(messages.unseen()) : !messages.atEnd.peek();
    if (!mayBeAhead) return;
    await messages.goTo(messageId, { offset: 0 }).catch(() => undefined); // it may be deleted
    messages.lastSeen.value = find(messages.rows.peek()) ?? messages.lastSeen.peek();
    messages.firstUnread.value = this.firstUnseen.peek();
  }
}

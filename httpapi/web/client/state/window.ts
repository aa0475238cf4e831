import { signal } from "@preact/signals";
import type { Failure } from "../wire/failure";
import type { Message } from "../wire/types";
import type { Conversation } from "./conversation";

/** Some messages that follow each other, oldest first, and whether the conversation has older and newer ones. */
export interface Page {
  messages: Message[];
  hasOlder: boolean;
  hasNewer: boolean;
}

/** Loads the messages of a window. */
export interface Source {
  /** The newest messages. */
  end(): Promise<Page>;
  around(messageId: string): Promise<Page>;
  older(messageId: string): Promise<Page>;
  newer(messageId: string): Promise<Page>;
  /** A window with more rows drops those that are the farthest from what the user reads. */
  maxRows: number;
}

/** A message to scroll to. `offset` is its distance from the top of the list, in pixels. */
interface Target {
  messageId: string;
  highlight?: boolean;
  offset?: number;
}

type Rows = readonly Message[];

/** This many rows are dropped at once, because after each drop the browser lays out the page again. */
const dropAtOnce = 50;

/**
 * The loaded part of a conversation or thread, oldest message first. `atStart` and `atEnd` say whether it reaches the
 * first and the newest message.
 */
export class MessageWindow {
  readonly rows = signal<Rows>([]);
  readonly atStart = signal(false);
  readonly atEnd = signal(false);
  readonly loaded = signal(false);
  readonly failure = signal<Failure | undefined>(undefined);
  /** The first message that the user has not read. The list shows the line "New" above it. */
  readonly firstUnread = signal<string | undefined>(undefined);
  /** The message to which the list scrolls next, and whether it highlights the message. The list then clears this. */
  readonly target = signal<Target | undefined>(undefined);

  /** The first message in view, which must not be dropped; undefined while the user is at the newest messages. */
  firstInView: string | undefined;

  /** Whether the rows are from the offline copy. Newer ones may exist, so seeing the last one reads nothing. */
  isStored = false;

  readonly conversation: Conversation;
  /** The first message of the thread, if the window shows a thread. */
  readonly parent: string | undefined;
  private readonly source: Source;
  /** The last load that was started, and all unfinished ones by their names. */
  private last = Promise.resolve();
  private readonly loading = new Map<string, Promise<void>>();
  /** Changes that have arrived during a load. The loaded page may be older, so they are applied to it again. */
  private changes: ((rows: Rows) => Rows)[] | undefined;

  constructor(conversation: Conversation, source: Source, parentId?: string) {
    this.conversation = conversation;
    this.source = source;
    this.parent = parentId;
  }

  /** Whether the rows end with the newest message, and no load is about to correct them. */
  get hasNewest(): boolean {
    return this.loaded.peek() && this.atEnd.peek() && !this.failure.peek() && this.loading.size === 0;
  }

  has(messageId: string): boolean {
    return this.rows.peek().some(({ id }) => id === messageId);
  }

  /** Loads the newest messages. */
  toEnd(): Promise<void> {
    return this.once("end", async () => {
      this.firstInView = undefined;
      if (!this.loaded.peek() || !this.atEnd.peek()) this.replace(await this.source.end());
    });
  }

  /** Loads the messages around a message, scrolls to it, and may highlight it. Fails if the message does not exist. */
  async goTo(messageId: string, how: Omit<Target, "messageId"> = {}): Promise<void> {
    let missing: Failure | undefined;
    await this.once(`around ${messageId}`, async () => {
      if (!this.has(messageId)) {
        const page = await this.source.around(messageId).catch((reason: Failure) => {
          missing = reason;
        });
        if (!page) return;
        this.replace(page);
      }
      this.firstInView = messageId;
      this.target.value = { messageId, ...how };
    });
    if (missing) throw missing;
  }

  /** Loads the messages before the first row. */
  older(): Promise<void> {
    return this.once("older", async () => {
      const first = this.rows.peek()[0];
      if (!first || this.atStart.peek() || this.failure.peek()) return;
      const { messages, hasOlder } = await this.source.older(first.id);
      const rows = this.withChanges([...messages, ...this.rows.peek()]);
      const surplus = rows.length - this.source.maxRows;
      if (surplus > 0) this.atEnd.value = false;
      this.atStart.value = !hasOlder;
      this.rows.value = surplus > 0 ? rows.slice(0, -surplus) : rows;
    });
  }

  /** Loads the messages after the last row. */
  newer(): Promise<void> {
    return this.once("newer", async () => {
      const last = this.rows.peek().at(-1);
      if (!last || this.atEnd.peek() || this.failure.peek()) return;
      const { messages, hasNewer } = await this.source.newer(last.id);
      this.atEnd.value = !hasNewer;
      const rows = this.withChanges([...this.rows.peek(), ...messages]);
      const surplus = rows.length - this.source.maxRows;
      if (surplus > 0) this.atStart.value = false;
      this.rows.value = surplus > 0 ? rows.slice(surplus) : rows;
    });
  }

  /** Loads the messages in view again, after events may have been lost. */
  refresh(): Promise<void> {
    return this.once("refresh", async () => {
      const { firstInView } = this;
      const around =
        firstInView &&
        this.source.around(firstInView).catch((reason: Failure) => {
          if (reason.temporary) throw reason; // otherwise the message was deleted
        });
      this.replace((around && (await around)) || (await this.source.end()));
    });
  }

  /**
   * Frees memory while the window is not shown: it keeps only some of the newest rows. If the user will return to a
   * message that is not among them, it keeps none.
   */
  release(returnTo?: string) {
    const keepsMessage =
      !returnTo ||
      this.rows
        .peek()
        .slice(-dropAtOnce)
        .some(({ id }) => id === returnTo);
    this.firstInView = this.target.value = undefined;
    if (!this.atEnd.peek() || !keepsMessage) {
      this.loaded.value = false;
      this.rows.value = [];
    } else if (this.rows.peek().length > dropAtOnce) {
      this.atStart.value = false;
      this.rows.value = this.rows.peek().slice(-dropAtOnce);
    }
  }

  /** Adds a new message at the end. */
  add(message: Message) {
    this.applyChange((rows) => {
      if (!this.atEnd.peek() || rows.some(({ id }) => id === message.id)) return rows;
      const next = [...rows, message];
      if (next.length <= this.source.maxRows) return next;
      if (this.firstInView === undefined) {
        this.atStart.value = false;
        return next.slice(dropAtOnce);
      }
      // The user reads older messages, which must stay. The new one is loaded when he scrolls down.
      this.atEnd.value = false;
      return rows;
    });
  }

  change(id: string, next: (message: Message) => Message) {
    this.changeEach((message) => (message.id === id ? next(message) : message));
  }

  /** `next` returns its argument for the messages that stay as they are. */
  changeEach(next: (message: Message) => Message) {
    this.applyChange((rows) => {
      const changed = rows.map(next);
      return changed.some((message, i) => message !== rows[i]) ? changed : rows;
    });
  }

  remove(id: string) {
    this.applyChange((rows) => (rows.some((message) => message.id === id) ? rows.filter((m) => m.id !== id) : rows));
  }

  private applyChange(change: (rows: Rows) => Rows) {
    this.changes?.push(change);
    if (this.loaded.peek()) this.rows.value = change(this.rows.peek());
  }

  private withChanges(rows: Rows): Rows {
    return (this.changes ?? []).reduce((all, change) => change(all), rows);
  }

  private replace(page: Page) {
    this.atStart.value = !page.hasOlder;
    this.atEnd.value = !page.hasNewer;
    this.loaded.value = true;
    this.rows.value = this.withChanges(page.messages);
  }

  /** Runs one load after the other. A load with the name of an unfinished one is not started again. */
  private once(name: string, load: () => Promise<void>): Promise<void> {
    const running = this.loading.get(name);
    if (running) return running;
    const run = this.last.then(async () => {
      this.changes = [];
      try {
        const loadsMore = name === "older" || name === "newer";
        if (!loadsMore) this.failure.value = undefined;
        await load();
      } catch (reason) {
        this.failure.value = reason as Failure;
      }
      this.changes = undefined;
      this.loading.delete(name);
    });
    this.last = run;
    this.loading.set(name, run);
    return run;
  }
}

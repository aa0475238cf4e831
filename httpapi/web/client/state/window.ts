import { batch, signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import type { Message } from "../sdk/types";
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

/** A message, which may be deleted or not loaded. */
export type Place = Pick<Message, "id"> & Partial<Pick<Message, "sentAt">>;

/** The place before the first message. */
export const beforeAll: Place = { id: "", sentAt: new Date(0).toISOString() };

export function rowsAfter(rows: Rows, { id, sentAt = "" }: Place): Rows {
  const index = rows.findLastIndex((row) => row.id === id);
  return index < 0 ? rows.filter((row) => Date.parse(row.sentAt) > Date.parse(sentAt)) : rows.slice(index + 1);
}

/** This many rows are dropped at once, because after each drop the browser lays out the page again. */
const dropAtOnce = 50;
/** The search for the first unread message loads at most this many older pages. */
const maxPagesBack = 10;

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

  /** Whether the list has yet to learn where it starts. */
  readonly isOpening = signal(true);
  /** Whether messages may be missing, until `refresh` succeeds. */
  readonly isStale = signal(false);
  /** The window never skips the messages after this one by itself. state/reading.ts moves it. */
  readonly lastSeen = signal<Place | undefined>(undefined);
  /** Whether the user sees each message as it arrives. */
  isWatched = () => false;

  /** The first message in view, which must not be dropped; undefined while the user is at the newest messages. */
  firstInView: string | undefined;

  /** Whether the rows are from the offline copy. Such a window is never opened, so nothing in it becomes read. */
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

  get isLoading(): boolean {
    return this.isOpening.peek() || this.loading.size > 0;
  }

  has(messageId: string): boolean {
    return this.rows.peek().some(({ id }) => id === messageId);
  }

  /** The rows after `lastSeen`. */
  unseen(): Rows {
    return this.lastSeen.value ? rowsAfter(this.rows.value, this.lastSeen.value) : [];
  }

  /** Runs a function that chooses where the list starts. Nothing counts as seen before it ends. */
  async open(position: () => Promise<void>) {
    try {
      await position();
    } finally {
      this.isOpening.value = false;
    }
  }

  /** Loads this many of the newest messages, as far as they fit, and returns the ID of the first. */
  async firstOfNewest(count: number): Promise<string | undefined> {
    const wanted = Math.min(count, this.source.maxRows);
    for (let i = 0; i < maxPagesBack && this.rows.peek().length < wanted; i++) await this.older();
    return count > 0 ? this.rows.peek().slice(-count)[0]?.id : undefined;
  }

  /** Fills an empty window. */
  begin(load: () => Promise<Page>): Promise<void> {
    return this.once("begin", async () => {
      if (!this.loaded.peek()) this.replace(await load());
    });
  }

  /** Loads the newest messages, unless they're no longer wanted when they arrive. */
  toEnd(isWanted = () => true): Promise<void> {
    return this.once("end", async () => {
      const isMissing = !this.loaded.peek() || !this.atEnd.peek() || this.isStale.peek();
      const page = isMissing ? await this.source.end() : undefined;
      if (this.loaded.peek() && !isWanted()) return;
      this.firstInView = undefined;
      if (page) this.replace(page);
    });
  }

  /** Loads the messages around a message, scrolls to it, and may highlight it. Fails if the message does not exist. */
  async goTo(messageId: string, how: Omit<Target, "messageId"> = {}): Promise<void> {
    if (messageId === this.parent) {
      this.target.value = { messageId, ...how }; // it stands above the rows
      return;
    }
    let missing: Failure | undefined;
    await this.once(`around ${messageId}`, async () => {
      if (!this.has(messageId) || this.isStale.peek()) {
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
    this.isStale.value = true;
    return this.once("refresh", async () => {
      this.replace((await this.pageAround(this.firstInView)) ?? (await this.pageAfterSeen()));
      this.isStale.value = false;
    });
  }

  /** Unlike `refresh`, it doesn't rely on a running request, whose answer may be older than a change on the server. */
  async refreshAnew(): Promise<void> {
    const running = this.loading.get("refresh");
    if (running) await running;
    return this.refresh();
  }

  private async pageAround(messageId?: string): Promise<Page | undefined> {
    if (!messageId) return undefined;
    return this.source.around(messageId).catch((reason: Failure) => {
      if (reason.temporary) throw reason;
      return undefined; // the message was deleted
    });
  }

  /** The newest messages, unless they leave out some that the user hasn't seen. */
  private async pageAfterSeen(): Promise<Page> {
    const seen = this.lastSeen.peek();
    let page = await this.source.end();
    if (!seen || !page.hasOlder || page.messages.some(({ id }) => id === seen.id)) return page;
    const around = await this.pageAround(seen.id);
    if (around) return around;
    // Without a message to start from, the only way leads back from the end.
    const isAllUnseen = () => rowsAfter(page.messages, seen).length === page.messages.length;
    for (let i = 0; i < maxPagesBack && page.hasOlder && page.messages[0] && isAllUnseen(); i++) {
      const { messages, hasOlder } = await this.source.older(page.messages[0].id);
      const all = [...messages, ...page.messages];
      const { maxRows } = this.source;
      page = { messages: all.slice(0, maxRows), hasOlder, hasNewer: page.hasNewer || all.length > maxRows };
    }
    return page;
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
    this.firstInView = this.target.value = this.lastSeen.value = undefined;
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
    if (this.isWatched() && !this.has(message.id)) this.lastSeen.value = message;
    this.applyChange((rows) => {
      if (!this.atEnd.peek() || rows.some(({ id }) => id === message.id)) return rows;
      const next = [...rows, message];
      if (next.length <= this.source.maxRows) return next;
      if (this.firstInView === undefined && this.unseen().length < rows.length - dropAtOnce) {
        this.atStart.value = false;
        return next.slice(dropAtOnce);
      }
      // The older messages are in view or unseen, and must stay. Scrolling down loads the new one.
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
    batch(() => {
      this.atStart.value = !page.hasOlder;
      this.atEnd.value = !page.hasNewer;
      this.loaded.value = true;
      this.rows.value = this.withChanges(page.messages);
      this.isStale.value = this.loading.has("refresh");
    });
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

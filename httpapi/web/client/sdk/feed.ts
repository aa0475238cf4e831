import type { Frame } from "./frame.js";
import type { EventHandlers } from "./handlers.js";
import { waitFor } from "./retry.js";
import type { ListMessageRange, Message, NumberedMessage, NumberedMessages, Sender } from "./types.js";

/** A channel or a DM. A message will do, too. */
export interface Conversation {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface FeedOptions {
  /** Begins with this many of the newest messages, up to 100. Without it or `after`, only new messages arrive. */
  last?: number;
  /** Begins after the message with this `seq`, such as the last one that an earlier run has handled. */
  after?: number;
  /** Ends the loop. */
  signal?: AbortSignal;
}

export interface FeedMessage extends Message {
  /** Its number in the conversation. */
  seq: number;
  /** Its author's name and roles. Only some messages in channels have it. */
  sender?: Sender;
}

type Entry = NumberedMessage & { sender?: Sender };

export interface FeedSource {
  handlers: EventHandlers;
  userId: string;
  /** Calls message.range, for as long as it fails temporarily. */
  range(request: ListMessageRange): Promise<NumberedMessages>;
}

const maxLast = 100;
/** A slow link must carry a page within a minute. */
const pageSize = 25;
/** A reader that is slower than this many events reads on from the server. */
const maxWaiting = 100;
/** How many delivered messages are remembered. */
const maxRecent = 1000;

/**
 * The messages of one conversation, each once and in order. Events deliver them while their seqs are consecutive. After
 * anything else, the feed is stale, and catches up from the server.
 */
export class Feed {
  readonly #source: FeedSource;
  readonly #where: Conversation;
  /** Events that are not delivered yet. That of a thread reply only takes up a seq. */
  #waiting: (Entry | { seq: number })[] = [];
  #wake?: () => void;
  #isStale = true;
  #epoch?: number;
  /** The seq up to which all is delivered. */
  #position = 0;
  /** The messages that `begin` has loaded. */
  #first: Entry[] = [];
  /** The seq of the last message that the program has got. */
  lastDelivered = 0;
  /** The last delivered messages, the oldest first. */
  readonly #recent = new Map<string, { seq: number; sentAt: string }>();
  /** The messages up to this seq count as delivered, although they aren't in `#recent`. */
  #floor = 0;

  constructor(source: FeedSource, where: Conversation) {
    this.#source = source;
    this.#where = where;
  }

  /** Finds the place where the feed begins. */
  async begin({ last = 0, after }: FeedOptions) {
    if (!(last >= 0 && last <= maxLast && (after ?? 0) >= 0))
      throw new RangeError(`last must be from 0 to ${maxLast}, and after must be a seq.`);
    const { messages, lastSeq } = await this.#range({ seq: Number.MAX_SAFE_INTEGER, older: last });
    const oldest = after === undefined ? messages.at(-1) : undefined;
    this.beginAfter(oldest ? oldest.seq - 1 : Math.min(lastSeq, after ?? lastSeq));
    if (oldest) [this.#first, this.#position] = [messages.reverse(), messages.at(-1)?.seq ?? 0];
  }

  /** Begins at a known place. The feed isn't stale until it learns of a later message. */
  beginAfter(seq: number) {
    this.#floor = this.#position = this.lastDelivered = seq;
    this.#isStale = false;
  }

  /** Catches up, unless the conversation's newest message is delivered. */
  compareWith({ seq, sentAt }: { seq: number; sentAt: string }) {
    if (seq < this.#floor && this.#recent.size === 0 && this.isIdle) this.beginAfter(seq); // the server may be restored from a backup
    const isLatest = (known: { seq: number; sentAt: string }) => known.seq === seq && known.sentAt === sentAt;
    if (seq > this.#floor && ![...this.#recent.values()].some(isLatest)) this.#invalidate();
  }

  /** Takes the event of a message. Without content, it only takes up a seq. */
  add({ ep, seq }: Frame, content?: Omit<Entry, "seq">) {
    if (seq === undefined) return;
    if (ep !== this.#epoch || this.#waiting.length >= maxWaiting) this.#invalidate();
    this.#epoch = ep;
    this.#waiting.push({ seq, ...content });
    this.#wake?.();
  }

  get isIdle() {
    return !this.#isStale && this.#waiting.length === 0;
  }

  /** Fails with the signal's reason when that aborts. */
  async *read(signal: AbortSignal): AsyncGenerator<FeedMessage, never> {
    const cancels = this.#listen();
    this.#isStale = true; // nothing has listened since `begin`
    try {
      for (;;) {
        if (this.isIdle) await waitFor((done) => this.#wakeWith(done), signal);
        yield* this.step(signal);
      }
    } finally {
      for (const cancel of cancels) cancel();
    }
  }

  /** Delivers one event, or all that is missing. */
  async *step(signal: AbortSignal): AsyncGenerator<FeedMessage, void> {
    for await (const { seq, message, sender } of this.#next()) {
      signal.throwIfAborted();
      if (!this.#remember(seq, message)) continue;
      this.lastDelivered = seq;
      yield { ...message, seq, sender };
    }
  }

  async *#next(): AsyncGenerator<Entry> {
    yield* this.#first.splice(0);
    if (this.#isStale) {
      this.#isStale = false;
      return yield* this.#catchUp();
    }
    const event = this.#waiting.shift();
    if (!event) return;
    if (event.seq > this.#position + 1) this.#isStale = true;
    else if (event.seq > this.#position) {
      this.#position = event.seq;
      if ("message" in event) yield event;
    }
  }

  /**
   * A node that crashes loses the messages that it hasn't stored, and the next one gives their seqs to others. So each page
   * must continue from a delivered message, and the feed goes back until one does.
   */
  async *#catchUp(): AsyncGenerator<Entry> {
    for (let older = 1; ;) {
      const start = this.#position;
      const { messages, lastSeq } = await this.#range({ seq: start + 1, older, newer: pageSize });
      this.#floor = Math.min(this.#floor, lastSeq); // the server was restored from a backup
      const delivered = messages.find(({ seq, message }) => seq <= start && this.#isDelivered(seq, message));
      const oldest = messages.at(-1);
      if (!delivered && oldest && oldest.seq <= start) {
        this.#position = oldest.seq - 1;
        older = pageSize;
        continue;
      }
      const fresh = messages.filter(({ seq }) => seq > (delivered?.seq ?? 0)).reverse();
      const isFull = (messages[0]?.seq ?? 0) > start && fresh.length >= pageSize;
      this.#position = Math.max(messages[0]?.seq ?? 0, isFull ? 0 : lastSeq);
      yield* fresh;
      if (!isFull) return;
      older = 1;
    }
  }

  #isDelivered(seq: number, message: Message): boolean {
    const known = this.#recent.get(keyOf(message));
    return (known?.seq === seq && known.sentAt === message.sentAt) || seq <= this.#floor;
  }

  /** Returns whether to deliver the message. */
  #remember(seq: number, message: Message): boolean {
    const known = this.#recent.get(keyOf(message));
    this.#recent.delete(keyOf(message));
    this.#recent.set(keyOf(message), { seq, sentAt: message.sentAt });
    for (const [key, oldest] of this.#recent) {
      if (this.#recent.size <= maxRecent) break;
      this.#recent.delete(key);
      this.#floor = oldest.seq;
    }
    // The server withdraws a lost message. A program that has removed it needs the one that was sent in its place.
    return !known || (known.sentAt !== message.sentAt && this.#source.handlers.has("deleteMessage"));
  }

  #listen() {
    const { on, onResync } = this.#source.handlers;
    const id = this.#where.channelId ?? this.#where.directMessageGroupId;
    const stream = streamOf(this.#where);
    const add = (frame: Frame, content?: Omit<Entry, "seq">) => frame.ch === stream && this.add(frame, content);
    // If the user has lost access, catching up fails and ends the feed.
    const checkMember = ({ userId }: { userId: string }) => userId === this.#source.userId && this.#invalidate();
    return [
      on("newMessage", (content, frame) => add(frame, content)),
      on("newDirectMessage", (content, frame) => add(frame, content)),
      on("newThreadReply", (_, frame) => add(frame)),
      on("gap", ({ messages }) => messages.includes(stream) && this.#invalidate()),
      onResync(() => this.#invalidate()),
      on("channelDeleted", ({ channelId }) => channelId === id && this.#invalidate()),
      on("dmGroupUpdated", ({ directMessageGroupId }) => directMessageGroupId === id && this.#invalidate()),
      on("communityDeleted", () => this.#invalidate()),
      on("userKicked", checkMember),
      on("userBanned", checkMember),
    ];
  }

  #invalidate() {
    this.#isStale = true;
    this.#waiting = [];
    this.#wake?.();
  }

  #wakeWith(done: () => void) {
    this.#wake = done;
    return () => {
      this.#wake = undefined;
    };
  }

  #range(request: ListMessageRange) {
    return this.#source.range({ ...this.#where, ...request });
  }
}

export const streamOf = ({ channelId, directMessageGroupId }: Conversation) =>
  channelId ? `channel:${channelId}` : `dm:${directMessageGroupId}`;

/** A message that a crash has lost gets another ID when its author sends it again, but keeps its clientNonce. */
const keyOf = ({ id, authorId, clientNonce }: Message) => (clientNonce ? `${authorId} ${clientNonce}` : id);

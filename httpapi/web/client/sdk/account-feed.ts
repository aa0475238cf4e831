import { type Cancel, systemClock } from "./clock.js";
import { Failure } from "./failure.js";
import { type Conversation, Feed, type FeedMessage, type FeedSource, streamOf } from "./feed.js";
import type { Frame } from "./frame.js";
import { waitFor } from "./retry.js";
import type { LatestMessage, LatestMessages, Message, Sender } from "./types.js";

/** How far a program has read all conversations. It can be stored as JSON. */
export interface AccountPosition {
  /** Conversations without a seq are read from this time on, in ms since 1970 by the server's clock. */
  since: number;
  /** By stream, such as "channel:<id>". */
  seqs: Record<string, number>;
}

export interface AccountFeedOptions {
  /** Begins at a `position()` of an earlier loop. Without it, only new messages arrive. */
  after?: AccountPosition;
  /** Ends the loop. */
  signal?: AbortSignal;
}

export interface AccountFeedSource extends FeedSource {
  /** Calls message.latest, for as long as it fails temporarily. */
  latest(): Promise<LatestMessages>;
}

type Content = { message: Message; sender?: Sender };

/** Messages of different conversations can overtake each other by this much, in ms. */
const longestOvertaking = 10_000;
/** Comparing also drops the conversations that the account has lost, and advances `since` while all is quiet. */
const compareInterval = 5 * 60_000;

/** A Feed for each conversation of the account. After an outage, one request shows which of them must catch up. */
export class AccountFeed {
  readonly #source: AccountFeedSource;
  readonly #feeds = new Map<string, Feed>();
  /** The streams that have something to deliver. They take turns. */
  readonly #due = new Set<string>();
  #since = 0;
  /** Whether events may be missing, and whether the request that finds out is on its way. */
  #isStale = true;
  #isComparing = false;
  #wake?: () => void;

  constructor(source: AccountFeedSource) {
    this.#source = source;
  }

  async begin(after?: AccountPosition) {
    if (after) {
      if (!(after.since > 0) || !after.seqs) throw new TypeError("after must be a result of position().");
      this.#since = after.since;
      for (const [stream, seq] of Object.entries(after.seqs)) this.#follow(stream, seq);
      return;
    }
    // A message that arrives before the answer is new, even if the answer includes it.
    const stopListening = this.#listen(({ ch = "", seq = 1 }) => this.#feeds.has(ch) || this.#follow(ch, seq - 1));
    const { at, conversations } = await this.#source.latest().finally(stopListening);
    this.#advanceTo(at);
    for (const latest of conversations)
      if (!this.#feeds.has(streamOf(latest))) this.#follow(streamOf(latest), latest.seq);
  }

  position = (): AccountPosition => {
    if (!this.#since) throw new Error("The loop has no position before its first message.");
    const seqs = Object.fromEntries([...this.#feeds].map(([stream, feed]) => [stream, feed.lastDelivered]));
    return { since: this.#since, seqs };
  };

  #listen(add: (frame: Frame, content: Content) => unknown): Cancel {
    const { on } = this.#source.handlers;
    const cancels = [
      on("newMessage", (content, frame) => add(frame, content)),
      on("newDirectMessage", (content, frame) => add(frame, content)),
      on("newThreadReply", ({ reply, sender }, frame) => add(frame, { message: reply, sender })),
    ];
    return () => {
      for (const cancel of cancels) cancel();
    };
  }

  /** Fails with the signal's reason when that aborts. */
  async *read(signal: AbortSignal): AsyncGenerator<FeedMessage, never> {
    const { on, onResync } = this.#source.handlers;
    const cancels = [
      this.#listen((frame, content) => this.#add(frame, content)),
      systemClock.every(compareInterval, () => this.#invalidate()),
      on("channelDeleted", () => this.#invalidate()),
      on("gap", () => this.#invalidate()),
      onResync(() => this.#invalidate()),
    ];
    try {
      for (;;) {
        const [stream] = this.#due;
        if (this.#isStale) await this.#compare();
        else if (stream) yield* this.#step(stream, signal);
        else await waitFor((done) => this.#wakeWith(done), signal);
      }
    } finally {
      for (const cancel of cancels) cancel();
    }
  }

  async *#step(stream: string, signal: AbortSignal) {
    const feed = this.#feeds.get(stream);
    this.#due.delete(stream);
    try {
      if (feed) yield* feed.step(signal);
    } catch (failure) {
      ignoreLostAccess(failure);
      this.#feeds.delete(stream);
    }
    if (feed?.isIdle === false && this.#feeds.has(stream)) this.#due.add(stream);
  }

  async #compare() {
    [this.#isStale, this.#isComparing] = [false, true];
    const { at, conversations } = await this.#source.latest();
    const listed = new Set(conversations.map(streamOf));
    for (const [stream, feed] of this.#feeds) if (!listed.has(stream) && feed.isIdle) this.#feeds.delete(stream);
    for (const latest of conversations) {
      const stream = streamOf(latest);
      const feed = this.#feeds.get(stream) ?? this.#follow(stream, await this.#seqBeforeOutage(latest));
      feed.compareWith(latest);
      if (!feed.isIdle) this.#due.add(stream);
    }
    this.#isComparing = false;
    if (!this.#isStale) this.#advanceTo(at);
  }

  /** A conversation that is new to the account may have a long history, which the program doesn't get. */
  async #seqBeforeOutage({ channelId, directMessageGroupId, seq, sentAt }: LatestMessage): Promise<number> {
    if (Date.parse(sentAt) < this.#since) return seq;
    const request = { channelId, directMessageGroupId, sentAt: new Date(this.#since).toISOString(), older: 1 };
    const before = await this.#source.range(request).catch(ignoreLostAccess);
    return before ? (before.messages[0]?.seq ?? 0) : seq;
  }

  #add(frame: Frame, content: Content) {
    const { ch: stream, seq } = frame;
    if (!stream || seq === undefined) return;
    const known = this.#feeds.get(stream);
    const isComplete = !this.#isStale && !this.#isComparing;
    if (isComplete) this.#advanceTo(content.message.sentAt);
    else if (!known) return this.#invalidate(); // it may not be the first that was missed
    (known ?? this.#follow(stream, seq - 1)).add(frame, content);
    this.#due.add(stream);
    this.#wake?.();
  }

  #follow(stream: string, afterSeq: number): Feed {
    const [kind, id] = stream.split(":");
    const where: Conversation = kind === "channel" ? { channelId: id } : { directMessageGroupId: id };
    const feed = new Feed(this.#source, where);
    feed.beginAfter(afterSeq);
    this.#feeds.set(stream, feed);
    return feed;
  }

  #advanceTo(time: string) {
    this.#since = Math.max(this.#since, Date.parse(time) - longestOvertaking);
  }

  #wakeWith(done: () => void): undefined {
    this.#wake = done;
  }

  #invalidate() {
    this.#isStale = true;
    this.#wake?.();
  }
}

function ignoreLostAccess(reason: unknown): undefined {
  if (!(reason instanceof Failure && (reason.status === 403 || reason.status === 404))) throw reason;
}

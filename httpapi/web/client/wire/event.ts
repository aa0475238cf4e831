import type { Events } from "./types";

/** Events that only the native websocket protocol has. The others are generated into wire/types.ts. */
export interface NativeEvents {
  /** New messages in a channel out of focus, whose own events the server does not send. */
  unread: { lastSeq: number; unread: number; mentions: number };
  /**
   * Events were lost. `messages` names streams that may lack any event, `changes` those that may lack changes of older
   * messages. If `others` is set, anything else may have changed as well.
   */
  gap: { messages: string[]; changes: string[]; others: boolean };
  memberWindow: { communityId: string; count: number; rows: { index: number; row: unknown }[] };
  "presence.window": { communityId: string; online: string[]; offline: string[] };
  "presence.count": { communityId: string; online: number };
}
export type AllEvents = Events & NativeEvents;

/** A frame from the server: an event, or the reply to a request. The protocol defines the short names. */
export interface Frame {
  /** The name of an event. */
  ev: string;
  /** The payload of an event. */
  d?: unknown;
  /** The number of an event in this session. */
  n?: number;
  /** The stream of an event: "channel:<id>", "dm:<id>" ... */
  ch?: string;
  /** The epoch of the stream. It grows whenever another server process takes over the stream. */
  ep?: number;
  /** The number of a message in the stream. */
  seq?: number;
  /** The number of a change of a message, within the epoch. */
  rev?: number;

  /** The request that the frame replies to, with either `ok` or `err`. */
  id?: number;
  ok?: unknown;
  err?: { code: string; status: number; message: string; retryAfterMs?: number; fields?: Record<string, string[]> };
}

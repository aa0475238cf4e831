import type { FailureFacts } from "./failure.js";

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
  err?: FailureFacts & { status: number; message: string };
}

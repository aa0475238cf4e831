import type { Frame } from "./frame.js";

/**
 * How far a stream was received. `epoch` and `seq` are those of the last message; `rev` is the number of the last
 * change of a message, and `revEpoch` its epoch. sdk/frame.ts describes these numbers.
 */
type Position = [epoch: number, seq: number, rev: number, revEpoch: number];

/** The server accepts this many positions. */
const maxStreams = 1000;

/**
 * The client's position in each stream. If the server has lost the session, it uses them to find the events that the
 * client has missed.
 */
export class StreamPositions {
  private positions = new Map<string, Position>();

  /** Moves the position of a stream behind an event. */
  advance({ ch: stream, ep: epoch, seq, rev = 0 }: Frame) {
    if (!stream || epoch === undefined) return;
    let [lastEpoch, lastSeq, lastRev, revEpoch] = this.positions.get(stream) ?? [epoch, 0, 0, epoch];
    lastRev = epoch === revEpoch ? Math.max(lastRev, rev) : rev; // revs start again in each epoch
    revEpoch = epoch;
    if (seq !== undefined) [lastEpoch, lastSeq] = [epoch, seq];
    this.positions.delete(stream); // moves the stream to the end of the map, so that the oldest comes first
    this.positions.set(stream, [lastEpoch, lastSeq, lastRev, revEpoch]);
    if (this.positions.size > maxStreams) this.positions.delete(this.positions.keys().next().value ?? "");
  }

  all(): Record<string, Position> {
    return Object.fromEntries(this.positions);
  }

  clear() {
    this.positions.clear();
  }
}

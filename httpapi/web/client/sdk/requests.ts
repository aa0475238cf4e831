import type { Cancel, Clock } from "./clock.js";
import { Failure, offline } from "./failure.js";
import type { Frame } from "./frame.js";
import { type Refusals, refusalOf } from "./refusal.js";

/** A read waits out this many refusals by a busy server before they count as failed attempts. */
const maxRefusals = 20;

interface Request {
  frame: { id: number; op: string; d: unknown };
  /** How often the request may still be sent while the server fails. 0: it has an effect, so it is never repeated. */
  attemptsLeft: number;
  refusalCount: number;
  cancelRetry?: Cancel;
  resolve: (value: never) => void;
  reject: (reason: Failure) => void;
}

/** The requests of a socket that have no reply yet. */
export class PendingRequests {
  readonly #byId = new Map<number, Request>();
  readonly #clock: Clock;
  readonly #refusals: Refusals;
  readonly #send: (frame: object) => void;
  readonly #onSizeChange: () => void;
  #lastId = 0;

  /** `send` drops the frame while there is no connection. */
  constructor(clock: Clock, refusals: Refusals, send: (frame: object) => void, onSizeChange: () => void) {
    this.#clock = clock;
    this.#refusals = refusals;
    this.#send = send;
    this.#onSizeChange = onSizeChange;
  }

  get size() {
    return this.#byId.size;
  }

  hasAnyOf = (ops: string[]) => [...this.#byId.values()].some(({ frame }) => ops.includes(frame.op));

  /** Sends a request and waits for its reply. */
  add<T>(op: string, payload: unknown, attemptsLeft: number): Promise<T> {
    return new Promise((resolve, reject) => {
      const frame = { id: ++this.#lastId, op, d: payload };
      this.#byId.set(frame.id, { frame, attemptsLeft, refusalCount: 0, resolve, reject });
      this.#onSizeChange();
      this.#send(frame);
    });
  }

  /** The frames to send again on a new connection. */
  frames(): object[] {
    return [...this.#byId.values()].map(({ frame }) => frame);
  }

  handleReply({ id = 0, ok, err }: Frame) {
    const request = this.#byId.get(id);
    if (!request) return;
    const failure = err && new Failure(err.code, err.status, err.message, err);
    if (failure?.temporary && takeAttempt(request, failure)) {
      request.cancelRetry = this.#clock.after(this.#refusals.waitAfter(failure) || 1000, () =>
        this.#send(request.frame),
      );
      return;
    }
    this.#byId.delete(id);
    this.#onSizeChange();
    if (failure) request.reject(failure);
    else request.resolve(ok as never);
  }

  /** Fails the requests that must not be repeated, or all of them. */
  fail(which: "commands" | "all") {
    for (const [id, request] of this.#byId) {
      request.cancelRetry?.(); // the next connection sends it
      if (which === "commands" && request.attemptsLeft > 0) continue;
      this.#byId.delete(id);
      request.reject(offline());
    }
    this.#onSizeChange();
  }
}

/** Commands are never repeated here, because a late one could undo what the user has done since. */
function takeAttempt(request: Request, failure: Failure): boolean {
  if (request.attemptsLeft === 0) return false;
  return (refusalOf(failure) === "busy" && ++request.refusalCount <= maxRefusals) || --request.attemptsLeft > 0;
}

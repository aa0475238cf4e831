import type { Cancel } from "./clock.js";
import type { Frame } from "./frame.js";
import type { Events } from "./types.js";

type Handler = (payload: never, frame: Frame) => void;

/** No event has this name. */
const resync = "";

/** The functions that the parts of the client have registered for events. */
export class EventHandlers {
  /** The lists are replaced and never changed, so a handler can remove itself. */
  readonly #byName = new Map<string, { handler: Handler }[]>();
  readonly #report: (error: unknown) => void;

  /** `report` is given what a handler throws. */
  constructor(report: (error: unknown) => void) {
    this.#report = report;
  }

  /** Calls the handler for each event with this name, in the order of the events, until it's canceled. */
  on = <K extends keyof Events>(name: K, handler: (payload: Events[K], frame: Frame) => void): Cancel =>
    this.#add(name, handler);

  /**
   * Calls the handler whenever the client must fetch all its data again: when a new session begins, and when the server
   * can't know which events were lost.
   */
  onResync = (handler: () => void): Cancel => this.#add(resync, () => handler());

  has = (name: keyof Events) => Boolean(this.#byName.get(name)?.length);

  handle(frame: Frame) {
    for (const { handler } of this.#byName.get(frame.ev) ?? []) {
      try {
        handler(frame.d as never, frame);
      } catch (error) {
        this.#report(error); // one broken handler must not stop the others
      }
    }
    if (frame.ev === "gap" && (frame.d as Events["gap"]).others) this.resync();
    if (frame.ev === "memberAddedToCommunity" && (frame.d as Events["memberAddedToCommunity"]).restored) this.resync();
  }

  /** Makes all parts of the client fetch their data again. */
  resync() {
    this.handle({ ev: resync });
  }

  #add(name: string, handler: Handler): Cancel {
    const entry = { handler };
    const entries = () => this.#byName.get(name) ?? [];
    this.#byName.set(name, [...entries(), entry]);
    return () => {
      this.#byName.set(
        name,
        entries().filter((other) => other !== entry),
      );
    };
  }
}

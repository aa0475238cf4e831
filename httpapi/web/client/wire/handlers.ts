import type { Frame } from "./frame";
import type { Events } from "./types";

type Handler = (payload: never, frame: Frame) => void;

/** The functions that the parts of the client have registered for events. */
export class EventHandlers {
  readonly #byName = new Map<string, Handler[]>();
  readonly #resyncHandlers: (() => void)[] = [];
  readonly #report: (error: unknown) => void;

  /** `report` is given what a handler throws. */
  constructor(report: (error: unknown) => void) {
    this.#report = report;
  }

  /** Calls the handler for each event with this name, in the order of the events. */
  on = <K extends keyof Events>(name: K, handler: (payload: Events[K], frame: Frame) => void) => {
    this.#byName.set(name, [...(this.#byName.get(name) ?? []), handler as Handler]);
  };

  /**
   * Calls the handler whenever the client must fetch all its data again: when a new session begins, and when the server
   * can't know which events were lost.
   */
  onResync = (handler: () => void) => {
    this.#resyncHandlers.push(handler);
  };

  handle(frame: Frame) {
    for (const handler of this.#byName.get(frame.ev) ?? []) {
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
    for (const handler of this.#resyncHandlers) handler();
  }
}

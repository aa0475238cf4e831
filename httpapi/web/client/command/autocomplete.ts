import { signal } from "@preact/signals";
import { type Cancel, type Clock, systemClock } from "../sdk/clock";
import { interact, type Outcome, type Send } from "./interaction";

/** A question is sent when the user has paused for this long, in ms. */
const pause = 200;

/** Asks a bot for suggestions while the user types. */
export class Autocomplete {
  /** The outcome of the newest question that has one. */
  readonly latest = signal<(Outcome & { option: string; question: string }) | undefined>(undefined);

  readonly #clock: Clock;
  #asked = 0;
  #shown = 0;

  constructor(clock = systemClock) {
    this.#clock = clock;
  }

  /** `option` and `question` only label the outcome. The result withdraws the question, unless it is already sent. */
  ask(option: string, question: string, send: Send): Cancel {
    const number = ++this.#asked;
    const report = (outcome: Outcome) => {
      // No one waits for an older question anymore, so its failure doesn't matter.
      if (number < (outcome.answer ? this.#shown : this.#asked)) return;
      this.#shown = number;
      this.latest.value = { ...outcome, option, question };
    };
    return this.#clock.after(pause, () => interact(send, report, this.#clock));
  }
}

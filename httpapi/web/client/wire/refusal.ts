import { signal } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import { type Refusal, Refusals } from "../sdk/refusal";

/** The refusal that the page is waiting out. chat/trouble.tsx shows it. */
export const latestRefusal = signal<Refusal | undefined>(undefined);

export const refusals = new Refusals(systemClock, Math.random, (latest) => {
  latestRefusal.value = latest;
});

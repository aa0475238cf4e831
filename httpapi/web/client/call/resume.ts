import { computed, type Signal, signal } from "@preact/signals";
import { type Call, call, cameraOn, deafened, mutedBeforeDeafening } from "../state/call";
import { me } from "../state/me";

/** What a page in a call leaves for the next one in its tab. That may be another release, so add only optional fields. */
export interface InterruptedCall extends Call {
  /** When the page was left, in ms since 1970. */
  left: number;
  userId?: string;
  camera?: boolean;
  deafened?: boolean;
  mutedBeforeDeafening?: boolean;
  /** The values of `callSignal`, by name. */
  values?: Record<string, unknown>;
}

const storageKey = "call";
const interrupted = JSON.parse(sessionStorage.getItem(storageKey) ?? "null") as InterruptedCall | null;
const restoredValues = () => (call.peek()?.since === interrupted?.since ? interrupted?.values : undefined);

/** Returns the call that a reload has interrupted, only once. Until then it also outlasts further reloads. */
export function takeInterruptedCall() {
  const isWaiting = sessionStorage.getItem(storageKey);
  sessionStorage.removeItem(storageKey);
  return isWaiting ? interrupted : null;
}

const signals = new Map<string, Signal<unknown>>();
const callId = computed(() => call.value?.where.id);

/** Returns a signal that starts anew with each call, and survives a reload. Its values must be JSON. */
export function callSignal<T>(name: string, initial: T): Signal<T> {
  const value = signal(initial);
  signals.set(name, value);
  callId.subscribe(() => {
    value.value = (restoredValues()?.[name] as T | undefined) ?? initial;
  });
  return value;
}

addEventListener("pagehide", () => {
  if (!call.value) return;
  const stored: InterruptedCall = {
    ...call.value,
    left: Date.now(),
    userId: me.value?.id,
    camera: cameraOn.value,
    deafened: deafened.value,
    mutedBeforeDeafening: mutedBeforeDeafening.value,
    // The code of some signals may not have loaded yet.
    values: { ...restoredValues(), ...Object.fromEntries([...signals].map(([name, { value }]) => [name, value])) },
  };
  sessionStorage.setItem(storageKey, JSON.stringify(stored));
});
// A page that returns from the back/forward cache leaves its call (join.ts).
addEventListener("pageshow", ({ persisted }) => persisted && sessionStorage.removeItem(storageKey));

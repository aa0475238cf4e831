import { type Signal, signal } from "@preact/signals";
import { on, onResync, read } from "../wire/connection";
import { me } from "./me";

/** During a timeout the user may read, but not write. */
export interface OwnTimeout {
  until: string;
  reason?: string;
}

const timeouts = new Map<string, Signal<OwnTimeout | undefined>>();
const timers = new Map<string, number>();

/** The user's timeout in a community, if he has one. */
export function timeoutIn(communityId: string): OwnTimeout | undefined {
  let timeout = timeouts.get(communityId);
  if (!timeout) {
    timeout = signal(undefined);
    timeouts.set(communityId, timeout);
    void load(communityId);
  }
  return timeout.value;
}

async function load(communityId: string) {
  const userId = me.peek()?.id;
  if (!userId) return; // the subscription to `me` below tries again
  const { expiresAt, reason } = await read("moderation.timeoutStatus", { communityId, userId }).catch(
    () => ({ expiresAt: undefined, reason: undefined }), // the user may not see it
  );
  setTimeoutOf(communityId, expiresAt ? { until: expiresAt, reason } : undefined);
}

/** Browsers store the delay of a timer as a signed 32-bit number of milliseconds: less than 25 days. */
const longestTimer = 2 ** 31 - 1;

/** Stores the user's timeout in a community, or that he has none. */
function setTimeoutOf(communityId: string, timeout: OwnTimeout | undefined) {
  clearTimeout(timers.get(communityId));
  const existing = timeouts.get(communityId);
  if (existing) existing.value = timeout;
  else timeouts.set(communityId, signal(timeout));
  if (!timeout) return;
  const remaining = Date.parse(timeout.until) - Date.now();
  // Asks the server again when the timeout should be over.
  timers.set(
    communityId,
    // Half a second later, because the clock of the server may differ.
    setTimeout(() => void load(communityId), Math.min(longestTimer, remaining + 500)),
  );
}

on("userTimedOut", ({ communityId, userId, expiresAt, reason }) => {
  if (userId === me.peek()?.id) setTimeoutOf(communityId, { until: expiresAt, reason });
});
on("timeoutRemoved", ({ communityId, userId }) => {
  if (userId === me.peek()?.id) setTimeoutOf(communityId, undefined);
});
onResync(() => {
  for (const communityId of timeouts.keys()) void load(communityId);
});
me.subscribe((user) => {
  if (user) for (const communityId of timeouts.keys()) if (!timers.has(communityId)) void load(communityId);
});

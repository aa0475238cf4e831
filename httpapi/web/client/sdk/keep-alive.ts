import { type Cancel, systemClock } from "./clock.js";
import type { Refusals } from "./refusal.js";
import type { Socket } from "./socket.js";
import type { AccessToken } from "./token.js";

const renewalCheckMs = 10_000;

/**
 * Renews the token in time: a socket needs no new one, but a login expires without. In a browser, it also follows the
 * network, and checks the token and the socket when the user returns to the page.
 */
export function keepAlive(socket: Socket, token: AccessToken, refusals: Refusals): Cancel {
  const cancels = [systemClock.every(renewalCheckMs, token.renewIfDue)];
  const listen = (target: Partial<EventTarget> | undefined, name: string, handler: () => unknown) => {
    target?.addEventListener?.(name, handler);
    cancels.push(() => target?.removeEventListener?.(name, handler));
  };
  const check = (connect: () => void) => {
    void token.renewIfDue();
    if (!refusals.isWaiting()) connect();
    socket.ping();
  };
  const browser = globalThis as {
    document?: EventTarget & { hidden: boolean };
    navigator?: { connection?: EventTarget & { type?: string } };
  };
  const { document } = browser;
  const network = browser.navigator?.connection;
  let networkType = network?.type;
  listen(globalThis as object, "offline", socket.ping);
  listen(globalThis as object, "online", () => check(socket.isAwaitingPong() ? socket.reconnect : socket.retryNow));
  listen(document, "visibilitychange", () => document?.hidden || check(socket.retryNow));
  listen(network, "change", () => {
    check(network?.type === networkType ? socket.retryNow : socket.reconnect); // it also reports each new estimate of the speed
    networkType = network?.type;
  });
  return () => {
    for (const cancel of cancels) cancel();
  };
}

import { signal } from "@preact/signals";
import type { FailureFacts } from "../sdk/failure";
import { newUuid } from "../sdk/uuid";

/**
 * How a proxy breaks this page's WebSockets. Only the server's word sets it, because an outage or a rate limit looks
 * the same in the browser.
 */
export const proxyFault = signal<"noUpgrade" | "wrongOrigin" | undefined>(undefined);

/** It stays the same until a socket opens, because the question may reach another node than the last handshake. */
let id = newUuid();

export const socketPath = (communityId?: string) =>
  `/ws?handshake=${id}${communityId ? `&community=${communityId}` : ""}`;

export function handshakeSucceeded() {
  id = newUuid();
  proxyFault.value = undefined;
}

/** Asks the server over HTTP how the handshake has arrived. Returns the refusal, if a rate limit has stopped it. */
export async function handshakeFailed(path: string): Promise<FailureFacts | undefined> {
  const asked = id;
  const result = await fetch(path, { cache: "no-store" })
    .then((response) => (response.ok ? response.text() : undefined))
    .catch(() => undefined);
  if (asked !== id || result === "") return; // this node has seen none
  proxyFault.value = result === "noUpgrade" || result === "wrongOrigin" ? result : undefined;
  return result === "rateLimited" ? { code: "rate_limited", retryAfterMs: 10_000 } : undefined;
}

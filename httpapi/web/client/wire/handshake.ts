import { signal } from "@preact/signals";
import { newUuid } from "./uuid";

/**
 * How a proxy breaks this page's WebSockets. Only the server's word sets it, because an outage or a rate limit looks
 * the same in the browser.
 */
export const proxyFault = signal<"noUpgrade" | "wrongOrigin" | undefined>(undefined);

/** It stays the same until a socket opens, because the question may reach another node than the last handshake. */
let id = newUuid();

export const socketPath = () => `/ws?handshake=${id}`;

export function handshakeSucceeded() {
  id = newUuid();
  proxyFault.value = undefined;
}

/** Asks the server over HTTP how the handshake has arrived. */
export async function handshakeFailed() {
  const asked = id;
  const result = await fetch(socketPath(), { cache: "no-store" })
    .then((response) => (response.ok ? response.text() : undefined))
    .catch(() => undefined);
  if (asked !== id || result === "") return; // this node has seen none
  proxyFault.value = result === "noUpgrade" || result === "wrongOrigin" ? result : undefined;
}

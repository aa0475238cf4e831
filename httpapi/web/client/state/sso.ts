import type { SSOAttempt, StartOwnSSO } from "../sdk/types";
import { recall, remember } from "../wire/memory";
import { rest } from "../wire/rest";

/** A visit to an identity provider that this browser has started. */
export interface Attempt {
  purpose: "LOGIN" | "ERASE" | StartOwnSSO["purpose"];
  providerId: string;
  state: string;
  ticket: string;
  /** The page on which it was started. */
  returnTo: string;
}

// Not in sessionStorage, because providers that send a link by email continue in another tab.
const storageKey = "sso";
const maxAttempts = 5;

const storedAttempts = (): Attempt[] => JSON.parse(recall(storageKey) ?? "[]");

/** Starts an attempt, and returns the URL of the provider's login page. */
export async function startAttempt(purpose: Attempt["purpose"], providerId: string, inviteCode?: string) {
  const { url, state, ticket } = await (purpose === "ERASE"
    ? rest<SSOAttempt>("POST", "/api/auth/sso/start-erasure", { providerId })
    : purpose === "LOGIN"
      ? rest<SSOAttempt>("POST", "/api/auth/sso/start", { providerId, inviteCode })
      : rest<SSOAttempt>("POST", "/api/account/sso/start", { providerId, purpose }));
  // A path that begins with two slashes would lead to another site.
  const returnTo = location.pathname.replace(/^\/+/, "/") + location.search + location.hash;
  remember(
    storageKey,
    JSON.stringify([...storedAttempts(), { purpose, providerId, state, ticket, returnTo }].slice(-maxAttempts)),
  );
  return url;
}

/** Removes an attempt from the storage, and returns it. */
export function takeAttempt(state: string | null) {
  const attempts = storedAttempts();
  remember(storageKey, JSON.stringify(attempts.filter((attempt) => attempt.state !== state)));
  return attempts.find((attempt) => attempt.state === state);
}

/** The window of a reauthentication reports its success here. It has no opener after it has shown another site. */
export const reauthenticationChannel = () => new BroadcastChannel("sso");

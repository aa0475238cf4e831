import { Failure } from "./failure.js";
import type { Credentials } from "./login.js";

/** Shows a page in the user's browser, and returns the URL to which the page redirects in the end. */
export type OpenBrowser = (page: string) => Promise<string | URL>;

/** Lets the user approve a login in their browser, after RFC 8252 with PKCE. */
export async function askInBrowser(
  server: URL,
  name: string,
  redirectUri: string,
  open: OpenBrowser,
): Promise<Credentials> {
  const codeVerifier = randomText();
  const state = randomText();
  const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(codeVerifier));
  const query = new URLSearchParams({
    client_name: name,
    redirect_uri: redirectUri,
    code_challenge: base64url(new Uint8Array(hash)),
    code_challenge_method: "S256",
    state,
  });
  const answer = new URL(await open(`${server.origin}/#/app-login?${query}`), redirectUri).searchParams;
  if (answer.get("state") !== state) throw new Failure("invalid", 400, "The redirect belongs to another login.");
  // RFC 9207: a hostile server can pass the link on to the user's real one, and would then get its code.
  const issuers = answer.getAll("iss").join(" and ") || "an unnamed server";
  if (issuers !== server.origin)
    throw new Failure("invalid", 400, `The user has answered at ${issuers}, and not at ${server.origin}.`);
  const code = answer.get("code");
  if (!code) throw new Failure("canceled", 403, "The user has canceled the login.");
  return { code, codeVerifier };
}

const randomText = () => base64url(crypto.getRandomValues(new Uint8Array(32)));

const base64url = (bytes: Uint8Array) =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** What an app has put into the URL of the login page (RFC 8252). Anyone can write such a link. */
export interface AppRequest {
  name: string;
  redirectUri: string;
  /** The app's own URL scheme. Without one, the redirect goes to a loopback address. */
  scheme?: string;
  challenge: string;
  state?: string;
  /** The origin of the page, which no link can forge. The app compares it with the server that it has asked (RFC 9207). */
  issuer: string;
}

const maxName = 40;
const maxParameter = 1024;
/** The package of that app, and its scheme. */
const semaphoreOnAndroid = "app.semaphorechat.android";

/** Returns undefined for an invalid URL. */
export function readAppRequest(url: string): AppRequest | undefined {
  const { origin, pathname, search, hash } = new URL(url);
  const given = new URLSearchParams(hash.match(/\?.*/)?.[0] ?? search);
  const query = /^\/?#?\/?desktop-login/.test(pathname + hash) ? fromSemaphore(given) : given;
  const get = (name: string) => query.get(name) ?? "";
  if ([...query.values()].some(({ length }) => length > maxParameter)) return undefined;
  const name = cleanName(get("client_name"));
  const redirect = readRedirect(get("redirect_uri"));
  const challenge = get("code_challenge");
  const hasChallenge = get("code_challenge_method") === "S256" && /^[\w-]{43}$/.test(challenge);
  return name && redirect && hasChallenge
    ? { name, ...redirect, challenge, state: get("state") || undefined, issuer: origin }
    : undefined;
}

/** Its desktop app listens on a port, and its Android app has a scheme. */
function fromSemaphore(query: URLSearchParams) {
  return new URLSearchParams({
    client_name: "Semaphore Chat",
    redirect_uri:
      query.get("return") === "android"
        ? `${semaphoreOnAndroid}://sign-in`
        : `http://127.0.0.1:${Number(query.get("port"))}/callback`,
    code_challenge: query.get("challenge") ?? "",
    code_challenge_method: "S256",
    state: query.get("state") ?? "",
  });
}

/** Leaves one short line of visible text, so that a name can't hide or reorder the warnings around it. */
function cleanName(name: string) {
  const visible = name
    .replace(/\s/g, " ")
    .replace(/[\p{C}\p{Default_Ignorable_Code_Point}]/gu, "")
    .replace(/(\p{M}{3})\p{M}+/gu, "$1");
  return [...visible.replace(/ +/g, " ").trim()].slice(0, maxName).join("");
}

/** Accepts only addresses on the user's device. No scheme that browsers handle themselves has a dot. */
function readRedirect(address: string) {
  if (!URL.canParse(address) || address.includes("#")) return undefined;
  const { href, protocol, hostname, port, username, password } = new URL(address);
  if (username || password) return undefined;
  const scheme = href.match(/^([a-z][a-z\d-]*(\.[a-z\d-]+)+):\//)?.[1];
  const isLoopback = protocol === "http:" && ["127.0.0.1", "[::1]"].includes(hostname) && Number(port) >= 1024;
  return scheme || isLoopback ? { redirectUri: href, scheme } : undefined;
}

export type Answer = { code: string } | { error: "access_denied" };

export function callbackUrl({ redirectUri, scheme, state, issuer }: AppRequest, answer: Answer) {
  const url = new URL(redirectUri);
  for (const [name, value] of Object.entries({ ...answer, state, iss: issuer }))
    if (value) url.searchParams.set(name, value);
  // Any app can register a scheme, but Android gives an intent only to the package that it names.
  return scheme === semaphoreOnAndroid
    ? `intent://sign-in${url.search}#Intent;scheme=${scheme};package=${scheme};end`
    : url.href;
}

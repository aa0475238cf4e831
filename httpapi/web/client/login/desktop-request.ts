/** What the desktop app has put into the URL of the login page. */
export interface DesktopRequest {
  port: number;
  challenge: string;
  state?: string;
}

/** Returns undefined for an invalid URL. Semaphore Chat doesn't document the parameters, so the usual names all work. */
export function readDesktopRequest(url: string): DesktopRequest | undefined {
  const { search, hash } = new URL(url);
  const query = new URLSearchParams(hash.match(/\?.*/)?.[0] ?? search);
  const get = (...names: string[]) => names.map((name) => query.get(name)).find(Boolean) ?? undefined;
  const port = Number(
    get("port") ?? get("redirect_uri", "redirectUri")?.match(/^http:\/\/127\.0\.0\.1:(\d+)\/callback$/)?.[1],
  );
  const challenge = get("code_challenge", "codeChallenge", "challenge") ?? "";
  const isValid = Number.isInteger(port) && port >= 1024 && port <= 65535 && /^[\w-]{43}$/.test(challenge);
  return isValid ? { port, challenge, state: get("state") } : undefined;
}

/** The request chooses only the port, so a code can't leave the user's computer. */
export const callbackUrl = ({ port, state }: DesktopRequest, code: string) =>
  `http://127.0.0.1:${port}/callback?${new URLSearchParams(state ? { code, state } : { code })}`;

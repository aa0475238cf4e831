export const [second, minute, hour, day] = [1000, 60_000, 3_600_000, 86_400_000] as const;

interface Stored {
  id: string;
  channelId: string;
  nonce: string;
  text: string;
  at: number;
  marksRead: boolean;
  isDeleted?: boolean;
}

interface Payload {
  id: string;
  token: string;
  channelId: string;
  nonce: string;
  spans: { text: string }[];
  delayed?: boolean;
}

const user = { id: "ann" };
const refusal = (status: number, code: string) => ({ err: { status, code } });

/** The server's rules for tokens and nonces. TestRefreshRetry and TestDelayedSend hold the real one to them. */
export class Server {
  readonly messages: Stored[] = [];
  /** Why the session has ended. */
  end?: "stolen" | "expired" | "logout";
  #tokens: { at: number; usedAt?: number; request?: string }[] = [];
  #firstToken = 0;
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  logIn() {
    this.end = undefined;
    this.#firstToken = this.#tokens.length;
    return this.#issue();
  }

  #issue = (request?: string) => ({
    cookie: this.#tokens.push({ at: this.#now(), request }) - 1,
    accessToken: `${this.#now() + hour}`,
  });

  accepts = (accessToken = "") => !this.end && Number(accessToken) > this.#now();

  refresh(cookie: number, retryKey?: string) {
    const now = this.#now();
    const token = this.#tokens[cookie];
    if (!token || cookie < this.#firstToken || this.end) return undefined;
    const request = retryKey && `${cookie} ${retryKey}`;
    const earlier = this.#tokens.filter((one) => request && one.request === request);
    const isRetry = earlier.length > 0 && earlier.every(({ usedAt = now }) => now - usedAt < 15 * minute);
    token.usedAt ??= now;
    for (const one of earlier)
      if (isRetry && !one.usedAt && now - one.at > 15 * minute)
        Object.assign(one, { usedAt: one.at, request: undefined });
    if (now - token.at > 30 * day) this.end = "expired";
    else if (!isRetry && now - token.usedAt > 10 * second) this.end = "stolen";
    return this.end ? undefined : this.#issue(request);
  }

  /** Returns a frame, a close code, or nothing. */
  answer({ id, op, d }: { id?: number; op: string; d: Payload }): object | number | undefined {
    if (op === "hello") return this.accepts(d.token) ? { ev: "ready", d: { session: "s", user } } : 4003;
    if (this.end) return 4004;
    if (op === "ping") return { ev: "pong" };
    return id ? { id, ...this.#reply(op, d) } : undefined;
  }

  #reply(op: string, d: Payload) {
    if (op === "start.get") return { ok: { user, communities: [], directMessages: [] } };
    if (op === "message.send") return this.#send(d);
    const message = this.messages.find(({ id, isDeleted }) => id === d.id && !isDeleted);
    if (!message) return refusal(404, "not_found");
    message.isDeleted = op === "message.delete";
    return { ok: message };
  }

  #send({ channelId, nonce, spans, delayed }: Payload) {
    const at = this.#now();
    const earlier = this.messages.find((one) => one.nonce === nonce && (delayed || at - one.at < 10 * minute));
    if (earlier)
      return earlier.isDeleted ? refusal(delayed ? 410 : 404, delayed ? "gone" : "not_found") : { ok: earlier };
    const text = spans.map((span) => span.text).join("");
    if (!text) return refusal(400, "invalid");
    this.messages.push({ id: `m${this.messages.length}`, channelId, nonce, text, at, marksRead: !delayed });
    return { ok: this.messages.at(-1) };
  }
}

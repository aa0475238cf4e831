import type { ErrorDetails, Reason } from "./types.js";

/** What the client needs to explain a failure. It can be stored as JSON. */
export interface FailureFacts {
  /** The kind of failure: "slow_mode", "forbidden", "offline" ... */
  code: string;
  /** The server's reason. Failures of the client and of proxies have none. */
  errorCode?: Reason;
  details?: ErrorDetails;
  retryAfterMs?: number;
}

/**
 * Why a request has failed: the server has refused it or did not answer. `message` is English and for developers: never
 * match it, and explain a failure to users by its `errorCode`.
 */
export class Failure extends Error implements FailureFacts {
  readonly code: string;
  /** The HTTP status, or 0 when there was no answer. */
  readonly status: number;
  readonly errorCode?: Reason;
  readonly details: ErrorDetails;
  readonly retryAfterMs: number;
  /** The operation that has failed, such as "reaction.add". */
  operation?: string;

  constructor(code: string, status: number, message: string, facts: Partial<FailureFacts> = {}) {
    super(message);
    this.code = code;
    this.status = status;
    this.errorCode = facts.errorCode;
    this.details = facts.details ?? {};
    this.retryAfterMs = facts.retryAfterMs ?? 0;
  }

  /** Whether the same request may succeed later. */
  get temporary(): boolean {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }

  get facts(): FailureFacts {
    const { code, errorCode, details, retryAfterMs } = this;
    return { code, errorCode, details, retryAfterMs };
  }
}

export const offline = () => new Failure("offline", 0, "There is no connection.");

/** Whether the user has backed out of an action, which needs no explanation. */
export const isCanceled = (reason: unknown) => reason instanceof Failure && reason.code === "canceled";

/** The kinds of failure that the native protocol names, for the statuses of REST. */
const codeByStatus: Record<number, string> = {
  401: "unauthorized",
  403: "forbidden",
  404: "not_found",
  409: "conflict",
  413: "too_large",
  429: "rate_limited",
  502: "unavailable",
  503: "unavailable",
  504: "unavailable",
};

/** Reads the error from a response. */
export async function failureFrom(response: Response): Promise<Failure> {
  const { status, statusText, headers } = response;
  const body = (await response.json().catch(() => ({}))) as Partial<FailureFacts> & { message?: string | string[] };
  const retryAfter = headers.get("Retry-After") ?? "0"; // seconds, or a proxy's date
  const retryAfterMs = /^\d+$/.test(retryAfter)
    ? 1000 * Number(retryAfter)
    : Math.max(0, Date.parse(retryAfter) - Date.now() || 0);
  return new Failure(codeByStatus[status] ?? "refused", status, `${body.message ?? statusText}`, {
    ...body,
    retryAfterMs,
  });
}

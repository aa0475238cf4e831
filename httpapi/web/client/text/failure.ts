import { Failure, type FailureFacts } from "../sdk/failure";
import type { BrokenRule } from "../sdk/types";
import { proxyFault } from "../wire/handshake";
import { text } from ".";
import { formatWait } from "./duration";
import { textOfReason } from "./reasons";

/** Explains anything that was thrown, in the user's language. */
export const explain = (thrown: unknown): string =>
  thrown instanceof Failure ? explainFacts(thrown) : text.trouble.unknown;

/** Explains a failure by the first that it has of these: a reason with a text, a broken rule, its kind. */
export function explainFacts({ code, errorCode, details = {}, retryAfterMs = 0 }: FailureFacts): string {
  const own = errorCode && textOfReason(errorCode, details);
  const wait = formatWait(Math.ceil(retryAfterMs / 1000));
  if (own) return code === "slow_mode" && retryAfterMs ? `${own} ${text.trouble.tryAgainIn(wait)}` : own;
  const [broken] = details.brokenRules ?? [];
  if (broken) return explainRule(broken);
  switch (code) {
    case "offline":
      if (proxyFault.value) return text.trouble.noWebSockets;
      return navigator.onLine ? text.trouble.noAnswer : text.trouble.offline;
    case "unavailable":
      return retryAfterMs ? text.trouble.refusals.busy : text.trouble.noAnswer;
    case "deadline":
      return text.trouble.noAnswer;
    case "new_version":
      return text.trouble.newVersion;
    case "slow_mode":
      return text.trouble.slowModeWait(wait);
    case "timed_out":
      return text.trouble.timedOut;
    case "forbidden":
      return text.trouble.forbidden;
    case "not_found":
      return text.trouble.notFound;
    case "too_large":
    case "file_too_large":
      return text.trouble.tooLong;
    case "rate_limited":
      return retryAfterMs > 10_000 ? text.trouble.tooManyFor(Math.ceil(retryAfterMs / 60_000)) : text.trouble.tooMany;
    default:
      return text.trouble.unknown;
  }
}

/** Says what is wrong with the value of a field. */
export function explainRule({ rule, limit = 0 }: BrokenRule): string {
  switch (rule) {
    case "isNotEmpty":
    case "isVisible":
      return text.form.required;
    case "isPrintable":
      return text.form.invisible;
    case "isEmail":
      return text.form.email;
    case "isInt":
      return text.form.wholeNumber;
    case "minLength":
      return text.form.tooShort(limit);
    case "maxLength":
      return limit ? text.form.tooLong(limit) : text.trouble.tooLong;
    case "min":
      return text.form.atLeast(`${limit}`);
    case "max":
      return text.form.atMost(`${limit}`);
    default:
      return text.form.invalid;
  }
}

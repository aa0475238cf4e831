import type { SSOCheck } from "../sdk/types";
import { text } from "../text";

/** Explains the result of testing the identity provider at `issuer`. */
export function explainCheck({ result, detail }: SSOCheck, issuer: string): string {
  if (result === "UNREACHABLE") return text.sso.results.UNREACHABLE(detail);
  if (result === "ISSUER_MISMATCH") return text.sso.results.ISSUER_MISMATCH({ reported: detail, entered: issuer });
  return text.sso.results[result];
}

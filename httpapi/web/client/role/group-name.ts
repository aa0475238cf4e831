import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { explain } from "../text/failure";

/** Explains why the server has refused the name of a group. */
export function explainGroupName(reason: unknown): string {
  return (reason as Failure).status === 400 ? text.member.groupHint : explain(reason);
}

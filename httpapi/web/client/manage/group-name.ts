import { explain } from "../text/failure";
import { manage } from "../text/managing";
import type { Failure } from "../wire/failure";

/** Explains why the server has refused the name of a group. */
export function explainGroupName(reason: unknown): string {
  return (reason as Failure).status === 400 ? manage.groupHint : explain(reason);
}

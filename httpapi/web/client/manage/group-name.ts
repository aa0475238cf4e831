import { explain } from "../text/failure";
import { manage } from "../text/managing";
import type { Failure } from "../wire/failure";

/** Explains why the server has refused the name of a group. */
export function explainGroupName(reason: unknown): string {
  const { status } = reason as Failure;
  return status === 409 ? manage.groupTaken : status === 400 ? manage.groupHint : explain(reason);
}

import { Failure } from "./failure.js";

/**
 * Call it where the program calls the package. It returns a function that throws a failure again, with the operation and
 * the program's line. A failure that arrives over the socket has neither.
 */
export function failAt(operation: string): (reason: unknown) => never {
  const site = new Error();
  return (reason) => {
    if (!(reason instanceof Failure)) throw reason;
    const message = reason.operation ? reason.message : `${operation}: ${reason.message}`;
    const failure = new Failure(reason.code, reason.status, message, reason.facts); // several calls may share `reason`
    failure.operation = reason.operation ?? operation;
    failure.stack = `Error: ${message}\n${site.stack?.replace(/^Error\n/, "")}`;
    throw failure;
  };
}

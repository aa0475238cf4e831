import type { Failure } from "../sdk/failure";
import type { Tokens } from "../sdk/types";
import { enter } from "../state/me";
import { rest } from "../wire/rest";
import { askForSecondFactor } from "./second-step";

/**
 * Logs in with the request of a first step, and asks for a second factor if the server wants one. `prepare` runs as the
 * user, before the client loads any data.
 */
export async function logInBy(firstStep: () => Promise<Tokens>, prepare?: () => Promise<unknown>) {
  const tokens = await firstStep().catch((reason: Failure) => {
    const step = reason.details?.secondStep;
    if (!step) throw reason;
    return askForSecondFactor(step);
  });
  await enter(tokens, prepare);
}

export const logInWithPassword = (username: string, password: string, prepare?: () => Promise<unknown>) =>
  logInBy(() => rest<Tokens>("POST", "/api/auth/login", { username, password }), prepare);

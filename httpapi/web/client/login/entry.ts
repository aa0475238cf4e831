import { login } from "../state/me";
import { read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import { rest } from "../wire/rest";
import type { OnboardingStatus, SetupInstance } from "../wire/types";

/**
 * Logs in after a request to create an account. The request may be the repetition of one that got no answer, but has
 * created the account. Then the server refuses the name as taken, but the login works. Returns whether the request
 * itself has created the account.
 */
async function logInAfter(created: Promise<unknown>, username: string, password: string) {
  const refusal: Failure | undefined = await created.then(
    () => undefined,
    (reason) => reason,
  );
  if (refusal?.temporary || refusal?.status === 400) throw refusal;
  await login(username, password).catch((reason) => {
    throw refusal ?? reason;
  });
  keepSpelling(username);
  return !refusal;
}

/** Creates an account and logs in. Returns false if the account existed. */
export const register = (username: string, password: string, code: string | undefined) =>
  logInAfter(rest("POST", "/api/users", { username, password, code }), username, password);

/** The server turns usernames into lower case. This keeps the user's spelling as his display name. */
function keepSpelling(username: string) {
  if (username !== username.toLowerCase()) read("profile.update", { displayName: username }).catch(() => undefined);
}

/** Sets up a new instance, with the user as its owner. */
export async function setUp(settings: SetupInstance) {
  // If the server gives out the token, it may have replaced it since the page was opened.
  const { setupToken = settings.setupToken } = await rest<OnboardingStatus>("GET", "/api/onboarding/status");
  const setupRequest = rest("POST", "/api/onboarding/setup", { ...settings, setupToken });
  await logInAfter(setupRequest, settings.adminUsername, settings.adminPassword);
}

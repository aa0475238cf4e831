import { toast, toastFailure } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import type { CreateCommunity, OnboardingStatus, SetupInstance } from "../sdk/types";
import { postponeDisplayName } from "../state/application";
import { text } from "../text";
import { recall, remember } from "../wire/memory";
import { rest } from "../wire/rest";
import { logInWithPassword } from "./finish";

/** The localStorage entry with the name of an account that this browser may have created, until it has logged in. */
const unconfirmedKey = "registering";

/**
 * Logs in after a request to create an account. The request may be the repetition of one that got no answer, but has
 * created the account. Then the server refuses the name as taken, but the login works. Returns whether the request
 * itself has created the account.
 */
async function logInAfter(
  created: Promise<unknown>,
  username: string,
  password: string,
  displayName = "",
  prepare?: () => Promise<unknown>,
) {
  const isRepeated = recall(unconfirmedKey) === username;
  remember(unconfirmedKey, username);
  const refusal: Failure | undefined = await created.then(
    () => undefined,
    (reason) => reason,
  );
  if (refusal && !refusal.temporary && !isRepeated) {
    remember(unconfirmedKey, undefined);
    throw refusal; // a login would be a wrong password for someone else's account, and count against the whole network
  }
  if (refusal?.temporary || refusal?.status === 400) throw refusal;
  await logInWithPassword(username, password, () =>
    setDisplayName(displayName.trim() || username, username).then(prepare),
  ).catch((reason) => {
    throw refusal ?? reason;
  });
  remember(unconfirmedKey, undefined);
  return !refusal;
}

/** Creates an account and logs in. Returns false if the account existed. */
export const register = (username: string, password: string, code: string | undefined, displayName?: string) =>
  logInAfter(rest("POST", "/api/users", { username, password, code }), username, password, displayName);

/** The server turns usernames into lower case, so a username with capitals is worth keeping as the display name. */
async function setDisplayName(displayName: string, username: string) {
  if (displayName === username.toLowerCase()) return;
  await rest("PATCH", "/api/users/profile", { displayName }).catch(({ errorCode }: Failure) =>
    errorCode === "AWAITING_APPROVAL"
      ? postponeDisplayName(username.toLowerCase(), displayName)
      : toast(text.login.displayNameNotSaved, "error"),
  );
}

/** Sets up a new instance, with the user as its owner, and creates the first community. */
export async function setUp(settings: SetupInstance, community: CreateCommunity, displayName?: string) {
  // If the server gives out the token, it may have replaced it since the page was opened.
  const { setupToken = settings.setupToken } = await rest<OnboardingStatus>("GET", "/api/onboarding/status");
  const setupRequest = rest("POST", "/api/onboarding/setup", { ...settings, setupToken });
  await logInAfter(setupRequest, settings.adminUsername, settings.adminPassword, displayName, () =>
    rest("POST", "/api/community", community).catch(toastFailure),
  );
}

import { signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import type { OnboardingStatus, PublicSettings, PublicUser, Tokens, UpdateProfile } from "../sdk/types";
import { clearAccessToken, renewAccessToken, setAccessToken } from "../wire/access";
import { command, connect, connectionState, disconnect, on, read } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { refusals } from "../wire/refusal";
import { rest } from "../wire/rest";
import { forgetRetryKey } from "../wire/retry-key";
import { cacheStorage } from "../wire/secure";
import { deleteOfflineCopy } from "./file-store";
import { fromScreen, loadWithScreen, onInitialData, requestInitialData } from "./initial-data";
import { forgetKnownLists } from "./known-lists";
import { loadable } from "./loader";
import { route } from "./route";
import { setupToken } from "./setup-token";
import { clearHttpCache, closeNotifications, deleteStoredData } from "./stored-data";

/**
 * Whether a user is logged in: "in" or "out". "setup": the instance is new, and somebody has to set it up first;
 * "unreachable": the server does not answer.
 */
export type Phase = "starting" | "setup" | "out" | "in" | "unreachable";

export const phase = signal<Phase>("starting");
export const me = signal<PublicUser | undefined>(undefined);
export const instance = signal<PublicSettings | undefined>(undefined);

/** The sessionStorage entry with the path that was open when the login ended. */
export const endedAtKey = "ended-at";
export const isWhereLoginEnded = () => sessionStorage.getItem(endedAtKey) === location.pathname;

/** Whether the login has ended without the user logging out in this tab. */
export const loginEnded = signal(isWhereLoginEnded());

/** Whether the user has logged out, and the page is about to load again. */
export const isLoggingOut = signal(false);

/** Whether the server suspends the user's privileges until they add a second factor. */
export const needsFactor = signal(false);

/**
 * The localStorage entry that exists while a user is logged in. It says at the start what to load first. Its value is
 * "new" until the stored data is known to be that user's, and then "yes" (storage-owner.ts).
 */
export const wasLoggedInKey = "was-in";

/** Exists while the server hasn't confirmed a logout. Until then, the cookie would log the user in again. */
const pendingLogoutKey = "logging-out";
export const isLogoutPending = () => !!recall(pendingLogoutKey);
const logoutWaitMs = 3000;

/** Finds out whether a user is logged in. If so, it connects, else it shows the pages for logging in. */
export async function start() {
  if (isLogoutPending() && !(await endSession())) return retry();
  const renewal = renewAccessToken();
  // To save time, the client already requests what it will most likely need.
  const wasLoggedIn = recall(wasLoggedInKey) !== undefined;
  const publicInfo = wasLoggedIn ? undefined : fetchPublicInfo();
  publicInfo?.catch(() => undefined);
  if (wasLoggedIn) showClient();
  try {
    await renewal;
    if (!wasLoggedIn) showClientAfterLogin();
  } catch (reason) {
    if ((reason as Failure).status === 401) {
      if (wasLoggedIn) endLogin();
      else await showLogin(publicInfo).catch(retry);
    } else if (!wasLoggedIn) retry(reason as Failure); // a connection that was started retries by itself
  }
}

function retry(failure?: Failure) {
  phase.value = "unreachable";
  setTimeout(start, (failure && refusals.waitAfter(failure)) || 3000);
}

/** Shows the client for a user who is logged in, and connects. */
function showClient() {
  loginEnded.value = false;
  phase.value = "in";
  connect();
  requestInitialData();
}

function showClientAfterLogin() {
  remember(wasLoggedInKey, "new");
  showClient();
}

/** Fetches what the pages for visitors need. */
const fetchPublicInfo = () =>
  Promise.all([
    rest<OnboardingStatus>("GET", "/api/onboarding/status"),
    rest<PublicSettings>("GET", "/api/instance/settings/public"),
  ]);

const deleteReadableCopies = () => Promise.allSettled([deleteOfflineCopy(), closeNotifications()]);

/** Shows the pages for people who are not logged in. */
async function showLogin(publicInfo = fetchPublicInfo()) {
  clearAccessToken();
  remember(wasLoggedInKey, undefined);
  void deleteReadableCopies();
  forgetKnownLists();
  me.value = undefined;
  const [status, settings] = await publicInfo;
  if (status.setupToken) setupToken.value = status.setupToken;
  instance.value = settings;
  phase.value = status.needsSetup ? "setup" : "out";
}

/** Opens the client after a login. `prepare` runs as the user, before the client loads any data. */
export async function enter(tokens: Tokens, prepare?: () => Promise<unknown>) {
  remember(pendingLogoutKey, undefined);
  forgetRetryKey();
  setAccessToken(tokens.accessToken);
  await prepare?.();
  showClientAfterLogin();
}

export async function updateProfile(change: UpdateProfile) {
  me.value = await command("profile.update", change);
}

export async function logout() {
  isLoggingOut.value = true;
  disconnect();
  remember(wasLoggedInKey, undefined);
  remember(pendingLogoutKey, "yes");
  await Promise.allSettled([endSession(), deleteStoredData(), cacheStorage?.delete("share")]);
  startOver("/");
}

/**
 * Hides everything at once, and loads the page again. A page never serves a second login, so no module has to clear its
 * memory. Other ways to navigate would leave the page in the back/forward cache.
 */
export function startOver(path?: string) {
  phase.value = "starting";
  addEventListener("beforeunload", (event) => event.stopImmediatePropagation(), { capture: true }); // no offer to stay
  if (path) history.replaceState(null, "", path);
  location.reload();
}

/** These pages show nothing of an account, and their links work only once. */
const oneTimeRoutes = ["reset", "confirm-email", "sso"];

/** Leaves a login that has ended elsewhere. Drafts and unsent messages stay in the storage, in case their author returns. */
function endLogin() {
  disconnect();
  remember(wasLoggedInKey, undefined);
  sessionStorage.setItem(endedAtKey, location.pathname);
  loginEnded.value = true;
  clearHttpCache();
  route.subscribe(({ at }) => {
    if (oneTimeRoutes.includes(at)) return void showLogin().catch(retry);
    phase.value = "starting";
    // The next page may never reach the server, and loading it would abort the deletion.
    void deleteReadableCopies().then(() => startOver());
  });
}

/** Returns whether the server has confirmed it in time. */
async function endSession(): Promise<boolean> {
  const confirm = () => remember(pendingLogoutKey, undefined);
  const request = rest("POST", "/api/auth/logout").then(confirm, ({ status }: Failure) => status === 401 && confirm());
  await Promise.race([request, new Promise((resolve) => setTimeout(resolve, logoutWaitMs))]);
  return !isLogoutPending();
}

// Without a connection, the server can't tell this tab that the user has logged out in another.
const followLogout = () => phase.peek() === "in" && !isLoggingOut.peek() && !recall(wasLoggedInKey) && endLogin();
addEventListener("storage", ({ key }) => key === pendingLogoutKey && followLogout());
addEventListener("storage", ({ key, newValue }) => key === wasLoggedInKey && !newValue && forgetKnownLists());
document.addEventListener("visibilitychange", followLogout);

onInitialData((data) => {
  me.value = data.user;
  needsFactor.value = !!data.needsFactor;
});
const publicSettings = loadable({
  subject: "settings",
  storeAs: "instance",
  load: () =>
    fromScreen(
      (screen) => screen.instance,
      () => read("instance.public", {}),
    ),
});
loadWithScreen(publicSettings);
publicSettings.follow((settings) => {
  instance.value = settings;
});

on("userProfileUpdated", (change) => {
  if (me.value?.id === change.userId) me.value = { ...me.value, statusExpiresAt: undefined, ...change };
});

// The server has ended the login.
connectionState.subscribe((state) => {
  if (state !== "ended") return;
  cacheStorage?.delete("share").catch(() => undefined);
  endLogin();
});

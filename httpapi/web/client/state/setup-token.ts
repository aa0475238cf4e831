import { signal } from "@preact/signals";

// Setting up a new server takes a token. The server gives it to visitors from its own network. Everyone else needs the
// link that the server prints, which ends with "#setup-token=" and the token.

const storageKey = "setup-token";
const inLink = /#setup-token=([^\s&"]*)/;

/** The token, or "" if the user has to enter it. It survives a reload, because the address no longer has it then. */
export const setupToken = signal(sessionStorage.getItem(storageKey) ?? "");
setupToken.subscribe((token) => {
  if (token) sessionStorage.setItem(storageKey, token);
  else sessionStorage.removeItem(storageKey);
});

/** The token in what the user has entered: the setup link, or only the token. */
export const setupTokenIn = (entered: string) => inLink.exec(entered)?.[1] ?? entered.trim();

/** Moves the token out of the address bar, so that it is not bookmarked or shared. */
function takeFromAddress() {
  if (!inLink.test(location.hash)) return;
  setupToken.value = setupTokenIn(location.hash);
  history.replaceState(history.state, "", location.pathname + location.search);
}

takeFromAddress();
addEventListener("hashchange", takeFromAddress); // the link was pasted into the address bar of this page

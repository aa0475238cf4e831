import { renewedFrom } from "../sdk/renewal";
import { pendingWork } from "./pending-work";
import { withRetryKey } from "./retry-key";

/** The access token exists only in memory. The refresh token is a cookie that scripts can't read. */
export const token = renewedFrom({
  origin: "",
  init: { credentials: "same-origin" },
  async exchange(refresh) {
    const tokens = await pendingWork.track(withRetryKey((retryKey) => refresh({ retryKey })));
    reloadFailedImages(); // the server has also renewed the cookie that lets the browser load them
    return tokens;
  },
});

export const { current: accessToken, set: setAccessToken, renew: renewAccessToken, ready: accessTokenReady } = token;
export const withAccessToken = token.authorize;
export const clearAccessToken = () => token.set("");

export function reloadFailedImages() {
  for (const image of document.images)
    if (image.complete && !image.naturalWidth && image.src.includes("/api/")) image.setAttribute("src", image.src);
}

import { useEffect, useState } from "preact/hooks";
import { instance } from "./me";
import { pathOf, route } from "./route";

/** Whether "Log in" on a public page has led here. By now, the URL may have lost that mark. */
const wantsLogin = () => /[?&]login$/.test(performance.getEntriesByType("navigation")[0]?.name ?? "");

const longestWait = 6000;

function publicPath(): string | undefined {
  const here = route.value;
  if (here.at !== "community" || !here.channelId || wantsLogin()) return undefined;
  const id = here.messageId ?? new URLSearchParams(location.search).get("thread");
  return id ? `/public/posts/${encodeURIComponent(id)}` : pathOf.publicChannel(encodeURIComponent(here.channelId));
}

/** Sends an outsider to the public page of what the URL names. Returns false once it's clear that there is none. */
export function useLeaveForPublicPage(isOutsider: boolean): boolean {
  const path = isOutsider && instance.value?.allowsPublishing ? publicPath() : undefined;
  const [missing, setMissing] = useState<string>();
  useEffect(() => {
    if (!path) return;
    const request = new AbortController();
    setTimeout(() => request.abort(), longestWait);
    fetch(path, { method: "HEAD", signal: request.signal }).then(
      ({ ok }) => (ok && path === publicPath() ? location.replace(path) : setMissing(path)),
      () => setMissing(path),
    );
  }, [path]);
  return !!path && path !== missing;
}

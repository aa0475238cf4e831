import { computed, signal } from "@preact/signals";
import { on } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { onInitialData } from "./initial-data";
import { me } from "./me";

// A link event says that someone has created or used a password reset link or a claim link for the user's account.

/** How long an event counts as news, in ms. */
const newsFor = 30 * 24 * 60 * 60_000;

/** The time of the newest event, in ms since 1970; 0 if there is none. */
export const lastLinkEventAt = signal(0);

/** Events up to this time are no news anymore. */
export const linkEventsSeenUntil = signal(0);

export const hasLinkNews = computed(() => lastLinkEventAt.value > linkEventsSeenUntil.value);

// Each browser remembers this for itself. If the server did, whoever has used a link could dismiss it for the user.
const seenKey = (user: string | undefined) => `link-events-seen-${user}`;

export function dismissLinkNews() {
  linkEventsSeenUntil.value = lastLinkEventAt.peek();
  remember(seenKey(me.peek()?.id), String(lastLinkEventAt.peek()));
}

onInitialData((data) => {
  lastLinkEventAt.value = data.lastLinkEventAt ? Date.parse(data.lastLinkEventAt) : 0;
  linkEventsSeenUntil.value = Math.max(
    Number(recall(seenKey(data.user.id))) || 0,
    Date.parse(data.serverTime) - newsFor,
  );
});

on("linkEventAdded", ({ createdAt }) => {
  lastLinkEventAt.value = Math.max(lastLinkEventAt.peek(), Date.parse(createdAt));
});

import { signal } from "@preact/signals";
import { on } from "../wire/connection";
import { route } from "./route";

/**
 * The profile card that is open, if any: the ids of the person and the community, and the element beside which it
 * stands.
 */
export const openCard = signal<{ user: string; community?: string; anchor: Element } | undefined>(undefined);

export function showProfile(user: string, anchor: Element, community?: string) {
  openCard.value = { user, anchor, community };
}

export const closeProfile = () => {
  openCard.value = undefined;
};

// On another page the anchor no longer exists.
route.subscribe(closeProfile);
on("userDeleted", ({ userId }) => openCard.peek()?.user === userId && closeProfile());

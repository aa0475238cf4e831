import type { Channel } from "../sdk/types";
import { panel } from "../state/panel";
import { go, historyEntry, leaveView, pathOf } from "../state/route";

// A post or the form for a new one gets an entry in the browser's history, so that Back returns to the forum's list.
// There is at most one such entry after that of the list, and one for each jump in it. Its state says what it shows.

type View = "post" | "form";

const hasEntry = () => !!historyEntry().view;

function enter(view: View, channel: Channel) {
  if (panel.peek()?.show === "thread") panel.value = undefined;
  if (hasEntry()) return history.replaceState({ view, jumps: historyEntry().jumps }, "");
  go(pathOf.channel(channel.communityId, channel.id), { replace: true }); // the URL may have named a message
  history.pushState({ view }, "");
}

export function openPost(channel: Channel, parentId: string, replyId?: string) {
  enter("post", channel);
  panel.value = { show: "thread", parentId, replyId };
}

export const enterForm = (channel: Channel) => enter("form", channel);

export const isAtForm = () => historyEntry().view === "form";

/** Returns to the entry of the list, if the post or form that closes has its own. */
export function leaveEntry() {
  if (hasEntry() && historyEntry().view !== "panel") leaveView();
}

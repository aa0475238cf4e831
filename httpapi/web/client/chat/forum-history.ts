import { panel } from "../state/panel";
import { go, pathOf } from "../state/route";
import type { Channel } from "../wire/types";

// A post or the form for a new one gets an entry in the browser's history, so that Back returns to the forum's list.
// There is at most one such entry after that of the list. Its state says what it shows.

type View = "post" | "form";

const hasEntry = () => history.state === "post" || history.state === "form";

function enter(view: View, channel: Channel) {
  if (panel.peek()?.show === "thread") panel.value = undefined;
  if (hasEntry()) return history.replaceState(view, "");
  go(pathOf.channel(channel.communityId, channel.id), { replace: true }); // the URL may have named a message
  history.pushState(view, "");
}

export function openPost(channel: Channel, parentId: string, replyId?: string) {
  enter("post", channel);
  panel.value = { show: "thread", parentId, replyId };
}

export const enterForm = (channel: Channel) => enter("form", channel);

export const isAtForm = () => history.state === "form";

/** Returns to the entry of the list, if the post or form that closes has its own. */
export function leaveEntry() {
  if (!hasEntry()) return;
  history.replaceState(null, ""); // going back takes a moment, in which a second call must do nothing
  history.back();
}

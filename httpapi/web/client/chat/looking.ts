import { signal } from "@preact/signals";
import { isChatCovered } from "../state/panel";
import { isPaused } from "../state/timeline";
import { isAttentive } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { isReplaying } from "../wire/connection";

/** Includes a phone's drawer and the image viewer. No event reports that an open dialog was removed from the page. */
const hasOpenDialog = signal(false);
const dialogs = document.getElementsByTagName("dialog");
new MutationObserver(() => {
  hasOpenDialog.value = [...dialogs].some(({ open }) => open);
}).observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });

/** Whether the user can see a conversation or thread, and its messages arrive as they're sent. */
export const isLookingAt = ({ parent }: MessageWindow) =>
  isAttentive.value && !isPaused.value && !isReplaying.value && !hasOpenDialog.value && (!!parent || !isChatCovered());

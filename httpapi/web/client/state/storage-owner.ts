import { computed, effect, signal } from "@preact/signals";
import { connectedUserId, connectionState } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { me } from "./me";
import { deleteStoredData } from "./stored-data";

// Drafts, outgoing messages and their files are stored in the browser. They belong to one user, whose id is stored as
// well.
const storageKey = "keeper";

/** Whose data this page has loaded. It never becomes another user, because the data stays in memory until a reload. */
const author = signal(recall(storageKey));

/** Whether the stored messages and files can be sent: the client is online, and their author is logged in. */
export const canSend = computed(
  () => connectionState.value === "online" && me.value?.id === author.value && connectedUserId.value === author.value,
);

/** Ask right before sending: what is stored may belong to a user who has logged in while this tab was frozen. */
export const canSendNow = () => canSend.peek() && !hasOtherOwner();

export const ownsStorage = (userId: string) => author.peek() === userId && !hasOtherOwner();

const hasOtherOwner = () => (recall(storageKey) ?? author.peek()) !== author.peek();
addEventListener("storage", ({ key }) => key === storageKey && author.peek() && hasOtherOwner() && location.reload());

// When another user logs in, here or in another tab, the data of the previous one is deleted.
effect(() => {
  const userId = me.value?.id;
  if (userId && userId !== author.peek()) void handOver(userId);
});

async function handOver(userId: string) {
  const hadOtherOwner = (recall(storageKey) ?? userId) !== userId;
  if (hadOtherOwner) await deleteStoredData();
  remember(storageKey, userId);
  if (hadOtherOwner || author.peek()) location.reload();
  else author.value = userId;
}

import { computed, effect, signal } from "@preact/signals";
import { connectedUserId, connectionState } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { endedAtKey, isWhereLoginEnded, me, phase, startOver, wasLoggedInKey } from "./me";
import { deleteEntries, deleteStoredData } from "./stored-data";

// Drafts, outgoing messages and their files are stored in the browser. They belong to one user, whose id is stored as
// well.
const storageKey = "keeper";

/** Whose data this page has loaded. It never becomes another user, because the data stays in memory until a reload. */
const author = signal(recall(storageKey));

const startedAsAuthor = recall(wasLoggedInKey) === "yes";

/** After a login, the client appears only when the stored data is known to be that user's. */
export const shownPhase = computed(() => {
  const isAuthor = me.value ? me.value.id === author.value : startedAsAuthor;
  return phase.value === "in" && !isAuthor && recall(storageKey) ? "starting" : phase.value;
});

/** Whether the stored messages and files can be sent: the client is online, and their author is logged in. */
export const canSend = computed(
  () => connectionState.value === "online" && me.value?.id === author.value && connectedUserId.value === author.value,
);

/** Ask right before sending: what is stored may belong to a user who has logged in while this tab was frozen. */
export const canSendNow = () => canSend.peek() && !hasOtherOwner();

export const ownsStorage = (userId: string) => author.peek() === userId && !hasOtherOwner();

const hasOtherOwner = () => (recall(storageKey) ?? author.peek()) !== author.peek();

/** The conversation that the previous user has left open is not for the next one, but a link that the next one opens is. */
const nextUsersPath = () =>
  /^\/(c|dm)\//.test(location.pathname) && (shownPhase.peek() === "in" || isWhereLoginEnded()) ? "/" : undefined;

function followOwner() {
  if (!author.peek() || !hasOtherOwner()) return;
  startOver(nextUsersPath());
  deleteEntries(sessionStorage);
}
addEventListener("storage", ({ key }) => key === storageKey && followOwner());
document.addEventListener("visibilitychange", followOwner); // a page in the back/forward cache has missed the event

// When another user logs in, here or in another tab, the data of the previous one is deleted.
effect(() => {
  const userId = me.value?.id;
  if (!userId) return;
  if (userId !== author.value) return void handOver(userId);
  if (recall(wasLoggedInKey)) remember(wasLoggedInKey, "yes");
  sessionStorage.removeItem(endedAtKey);
});

async function handOver(userId: string) {
  const hadOtherOwner = (recall(storageKey) ?? userId) !== userId;
  const path = nextUsersPath();
  if (hadOtherOwner) await deleteStoredData();
  remember(storageKey, userId);
  if (hadOtherOwner || author.peek()) startOver(path);
  else author.value = userId;
}

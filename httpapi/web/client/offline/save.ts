import { effect } from "@preact/signals";
import { recent } from "../find/recent";
import type { Failure } from "../sdk/failure";
import type { Message } from "../sdk/types";
import { channelOf, channelsIn } from "../state/channel";
import { communities } from "../state/community";
import { crowdDelay } from "../state/community-permission";
import { type Conversation, conversationOf } from "../state/conversation";
import { deleteOfflineCopy } from "../state/file-store";
import { groupOf } from "../state/group";
import { historyOf } from "../state/history";
import { hasInitialData } from "../state/initial-data";
import { loader } from "../state/loader";
import { me, wasLoggedInKey } from "../state/me";
import { isRefusal } from "../state/resource";
import { route } from "../state/route";
import { canSend } from "../state/storage-owner";
import { throttled } from "../state/throttle";
import { currentRows, isTimelineLoading, onTimelineChange } from "../state/timeline";
import { userOf } from "../state/user";
import { on, onResync } from "../wire/connection";
import { userIdsIn, writeCopy } from "./store";

// The offline copy has the loadables with `storeAs`, and the last page of the conversations that were open last. Events
// keep a conversation up to date only while it has a timeline. The others are fetched after a resync, and now and then.

const maxConversations = 8;
/** A visible page fetches them again after this time, in ms. */
const maxAge = 15 * 60_000;
/** For `crowdDelay`. All members of a community together then fetch at most 200 pages a second, up to 6,000 online. */
const pageCost = 950;

/** When this tab last had the current messages of a conversation. */
const checkedAt = new Map<string, number>();
/** The pages that are not written yet. */
const fetched = new Map<string, readonly Message[]>();
let isFetching = false;

const saveSoon = throttled(save, 300, 2000);
const saveIfOnline = () => canSend.peek() && saveSoon();

export function keepOfflineCopy() {
  loader.onStorableChange = saveIfOnline;
  onTimelineChange(saveIfOnline);
  route.subscribe(saveIfOnline);
  effect(() => void (me.value && canSend.value && saveSoon()));
  setInterval(saveIfOnline, maxAge / 10);
  // The timers of a hidden page may never run.
  document.addEventListener("visibilitychange", () => canSend.peek() && save());
  // This tab learns of another's logout a moment late, and may have written since.
  addEventListener("storage", ({ key, newValue }) => key === wasLoggedInKey && !newValue && deleteOfflineCopy());

  onResync(() => checkedAt.clear());
  const outdate = (id = "") => checkedAt.delete(id) && saveSoon();
  on("deleteMessage", (event) => outdate(conversationOf(event).id));
  on("updateMessage", ({ message }) => outdate(conversationOf(message).id));
  on("gap", ({ changes }) => {
    for (const stream of changes) outdate(stream.split(":")[1]);
  });
  on("lastMessageDeleted", (_, { ch }) => outdate(ch?.split(":")[1]));
}

/** The conversations that were open last and that are still in the user's lists. */
function conversationsToKeep(communityIds: string[]): Conversation[] {
  const find = (id: string): Conversation | [] => {
    const channel = channelOf(id);
    if (channel && !channel.forum && communityIds.includes(channel.communityId)) return { kind: "channel", id };
    return groupOf(id) ? { kind: "group", id } : [];
  };
  return recent().flatMap(find).slice(0, maxConversations);
}

function save() {
  const user = me.peek();
  if (!user || !hasInitialData()) return;
  const communityIds = communities.peek()?.map(({ id }) => id) ?? [];
  for (const id of communityIds) void channelsIn(id).settled(); // the initial data may lack them
  const conversations = conversationsToKeep(communityIds);
  const pages = new Map(conversations.map(({ id }) => [id, currentRows(id) ?? fetched.get(id)]));
  fetched.clear();
  for (const { id } of conversations) if (currentRows(id)) checkedAt.set(id, Date.now());
  // A copy that can't be updated, as on a full disk, would keep deleted messages.
  writeCopy({ user, communityIds, pages, values: loader.storableValues() }).catch(deleteOfflineCopy);

  const due = conversations.find(isDue);
  if (!due || isFetching) return;
  isFetching = true;
  const communityId = channelOf(due.id)?.communityId ?? communityIds[0];
  setTimeout(fetchPage, communityId ? crowdDelay(communityId, pageCost) : 0, due);
}

function isDue({ id }: Conversation): boolean {
  if (isTimelineLoading(id)) return false; // a slow server would get the same request twice
  const time = checkedAt.get(id);
  return time === undefined || (!document.hidden && Math.abs(Date.now() - time) > maxAge);
}

/** Fetches the last page of a conversation. One that the user can't read anymore becomes empty. */
async function fetchPage(where: Conversation) {
  const { id } = where;
  try {
    if (currentRows(id) || !isDue(where)) return;
    checkedAt.set(id, Date.now()); // also after a failure, which spares a server in trouble
    const { messages } = await historyOf(where).end();
    fetched.set(id, messages);
    for (const userId of userIdsIn(messages)) userOf(userId); // loads their names
  } catch (failure) {
    if (isRefusal(failure as Failure)) fetched.set(id, []);
  } finally {
    isFetching = false;
    save();
  }
}

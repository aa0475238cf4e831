import { computed } from "@preact/signals";
import { on, read } from "../wire/connection";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";

const count = loadable({
  subject: "friends",
  enabled: hasInitialData,
  load: async () => (await read("friend.requests", {})).received.length,
});

/** How many friend requests wait for the user's answer. Every page shows it, so it doesn't need the list of friends. */
export const openRequestCount = computed(() => count.value ?? 0);

/** Whether the requests have changed while the initial data was on its way. */
let hasChanged = false;

function recount() {
  hasChanged = !hasInitialData();
  count.invalidate();
}

onInitialData(({ friendRequests }) => {
  if (!hasChanged) count.fill(friendRequests ?? 0);
  hasChanged = false;
});
on("friendshipUpdated", recount);
on("userDeleted", () => count.peek() && recount());

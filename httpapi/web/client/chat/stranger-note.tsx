import { onDemand } from "../parts/on-demand";
import { me } from "../state/me";
import { strangerIn } from "../state/stranger";
import type { MessageWindow } from "../state/window";

const StrangerFacts = onDemand(async () => (await import("./stranger-facts")).StrangerFacts);

/** Shows in a DM from a stranger until the user answers. */
export function StrangerNote({ messages }: { messages: MessageWindow }) {
  const rows = messages.rows.value;
  const last = rows.at(-1);
  if (!last || rows.some(({ authorId }) => authorId === me.value?.id)) return null;
  return strangerIn(messages.conversation.id) ? <StrangerFacts last={last} /> : null;
}

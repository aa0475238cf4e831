import type { Sender } from "../sdk/types";
import { on } from "../wire/connection";

/**
 * Calls the handler with the description of each user who writes or types in a channel. Without it, all who watch the
 * channel would ask about each new author at the same moment.
 */
export function onSender(handler: (sender: Sender) => void) {
  for (const name of ["newMessage", "newThreadReply", "userTyping"] as const)
    on(name, ({ sender }) => sender && handler(sender));
}

import { describeMessage } from "../attachment/describe";
import type { Candidate } from "../find/candidate";
import { DestinationDialog } from "../find/destination";
import { toast } from "../parts/toast";
import type { Message } from "../sdk/types";
import { type Conversation, conversationFields } from "../state/conversation";
import { sendOnce } from "../state/send-once";
import { text } from "../text";
import { command } from "../wire/connection";

/** The dialog that sends a copy of a message to a channel or DM. */
export function Forward({ message, onClose }: { message: Message; onClose: () => void }) {
  const forward = async (where: Conversation, { name }: Candidate) => {
    const request = { ...conversationFields(where), messageId: message.id };
    await sendOnce(`forward:${where.id}`, request, (all) => command("message.forward", all));
    onClose();
    toast(text.reply.forwardedTo(where.kind === "channel" ? `#${name}` : name));
  };
  return (
    <DestinationDialog
      title={text.reply.forwardMessage}
      preview={describeMessage(message)}
      action={text.chat.forward}
      onChoose={forward}
      onClose={onClose}
    />
  );
}

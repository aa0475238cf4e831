import { emojiByName } from "../markdown/emoji";
import { toast } from "../parts/toast";
import { isPrivate } from "../state/bot-answer";
import { customEmojiIn, reactionOf, typedAs } from "../state/emoji";
import { answerTo, outgoingIn } from "../state/outbox";
import { addReaction } from "../state/reaction";
import { thread } from "../state/thread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";

/** Reacts to the newest message with an emoji or a ":name:". If either is missing, it says so and returns false. */
export async function reactToNewest(messages: MessageWindow, typed: string, communityId?: string): Promise<boolean> {
  await answerTo(outgoingIn(messages.conversation, messages.parent).at(-1)?.nonce ?? "");
  const lastRow = messages.rows.peek().findLast((row) => !row.deletedAt && !isPrivate(row));
  const newest = messages.atEnd.peek() && (lastRow ?? (messages.parent && thread.peek()?.parent));
  const emoji = typed.startsWith(":") ? await emojiNamed(typed.toLowerCase().normalize(), communityId) : typed;
  if (!newest || !emoji) {
    toast(newest ? text.message.unknownEmoji(typed) : text.message.nothingToReactTo, "error");
    return false;
  }
  await addReaction(newest, emoji);
  return true;
}

async function emojiNamed(typed: string, communityId?: string) {
  const custom = communityId && (await customEmojiIn(communityId).settled())?.find((one) => typedAs(one) === typed);
  return custom ? reactionOf(custom.id) : (await emojiByName.settled())?.get(typed.slice(1, -1));
}

import { X } from "lucide";
import { useState } from "preact/hooks";
import { AnyEmoji, emojiLabel } from "../emoji/image";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { reveal } from "../parts/reveal";
import { Row, Rows } from "../parts/rows";
import { useLoad } from "../parts/use-load";
import type { Message, Reaction } from "../sdk/types";
import { PersonRow } from "../settings/person";
import { offerUndo } from "../settings/undo-offer";
import { channelOf } from "../state/channel";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { number } from "../text/format";
import { command } from "../wire/connection";
import { rest } from "../wire/rest";

/** Which reactions to remove. An absent field matches all. */
type Filter = { emoji?: string; userId?: string };

/** The dialog in which a moderator removes reactions from a message: one user's, those with one emoji, or all. */
export function RemoveReactions({ messageId, onClose }: { messageId: string; onClose: () => void }) {
  // Only REST names everyone who has reacted.
  const message = useLoad("messages", messageId, () => rest<Message>("GET", `/api/messages/${messageId}`));
  const reactions = message.value?.reactions;
  const [error, setError] = useState("");
  const remove = async (filter: Filter) => {
    try {
      await command("reaction.clear", { messageId, ...filter });
      setError("");
      if ((await message.reload())?.reactions.length === 0) onClose();
      const channel = channelOf(message.peek()?.channelId ?? "");
      offerUndo(channel?.communityId, messageId, { onRestored: () => message.invalidate() });
    } catch (failure) {
      setError(explain(failure));
    }
  };
  return (
    <Dialog title={text.chat.removeReactions} onClose={onClose}>
      <div class={css.form}>
        <LoadError of={message} />
        {reactions?.length === 0 && <p class={css.note}>{text.moderation.noReactions}</p>}
        {reactions?.map((reaction) => (
          <EmojiRows key={reaction.emoji} reaction={reaction} onRemove={remove} />
        ))}
        {error && (
          <p class={css.error} role="alert" ref={reveal}>
            {error}
          </p>
        )}
        <DialogActions>
          <Button kind="quiet" onClick={onClose}>
            {text.common.close}
          </Button>
          <Button kind="danger" disabled={!reactions?.length} onClick={() => remove({})}>
            {text.moderation.removeAllReactions}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

const firstUsers = 5;
const moreUsers = 50;

function EmojiRows({ reaction, onRemove }: { reaction: Reaction; onRemove: (filter: Filter) => void }) {
  const { emoji, userIds } = reaction;
  const [shown, setShown] = useState(firstUsers);
  return (
    <Rows>
      <Row
        title={
          <>
            <AnyEmoji emoji={emoji} /> {number(userIds.length)}
          </>
        }
      >
        {userIds.length > shown && (
          <Button size="small" kind="quiet" onClick={() => setShown(shown + moreUsers)}>
            {text.member.showMore}
          </Button>
        )}
        <Button size="small" onClick={() => onRemove({ emoji })}>
          {text.moderation.removeEmoji(emojiLabel(emoji))}
        </Button>
      </Row>
      {userIds.slice(0, shown).map((userId) => (
        <PersonRow key={userId} userId={userId}>
          <IconButton
            icon={X}
            label={text.moderation.removeReactionOf({
              name: nameOf(userOf(userId)) || text.common.somebody,
              emoji: emojiLabel(emoji),
            })}
            onClick={() => onRemove({ emoji, userId })}
          />
        </PersonRow>
      ))}
    </Rows>
  );
}

import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { usePages } from "../parts/use-pages";
import type { Message, Poll } from "../sdk/types";
import { PersonRow } from "../settings/person";
import { isCustomReaction } from "../state/emoji";
import { pollOf } from "../state/poll";
import { text } from "../text";
import { read } from "../wire/connection";

interface Props {
  message: Message;
  poll: Poll;
  onClose: () => void;
}

/** The dialog that lists who has chosen each answer of a poll. */
export function PollVoters({ message, poll, onClose }: Props) {
  const counts = pollOf(message).value?.results.counts ?? [];
  const [answer, setAnswer] = useState(() => Math.max(0, counts.indexOf(Math.max(...counts))));
  return (
    <Dialog title={text.poll.votesTitle} onClose={onClose}>
      <SelectField
        label={text.poll.answerLabel}
        value={String(answer)}
        options={poll.answers.map(({ emoji = "", text: name }, i) => ({
          value: String(i),
          // An option can't show the picture of a custom emoji.
          name: `${isCustomReaction(emoji) ? "" : emoji} ${name} (${text.poll.votes(counts[i] ?? 0)})`.trim(),
        }))}
        onChange={(value) => setAnswer(Number(value))}
      />
      <Voters key={answer} messageId={message.id} answer={answer} />
    </Dialog>
  );
}

function Voters({ messageId, answer }: { messageId: string; answer: number }) {
  const { source, rows, more } = usePages("polls", messageId, async (continuationToken) => {
    const page = await read("poll.voters", { messageId, answer, continuationToken });
    return { rows: page.voters, next: page.continuationToken };
  });
  if (!rows) return source.failure ? <LoadError of={source} /> : <p>{text.common.loading}</p>;
  if (rows.length === 0) return <p>{text.poll.noVotes}</p>;
  return (
    <>
      <Rows>
        {rows.map(({ id }) => (
          <PersonRow key={id} userId={id} />
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </>
  );
}

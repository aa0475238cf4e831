import { Check } from "lucide";
import { useState } from "preact/hooks";
import { withDirection } from "../grammar/direction";
import { render } from "../markdown/render";
import { openConfirm } from "../parts/confirm";
import { Icon } from "../parts/icon";
import { openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { useId } from "../parts/use-id";
import type { EndedPoll, Message, Poll } from "../sdk/types";
import { channelOf } from "../state/channel";
import { holdIn } from "../state/community-permission";
import { conversationOf } from "../state/conversation";
import { isPendingIn } from "../state/joining";
import { me } from "../state/me";
import { may } from "../state/permission";
import { endPoll, pollOf, toggled, vote } from "../state/poll";
import { pathOf } from "../state/route";
import { timeoutIn } from "../state/timeout";
import { text } from "../text";
import { ago, list, moment, number, percent } from "../text/format";
import { rich } from "../text/rich";
import * as css from "./poll.module.css";
import { AnswerText } from "./poll-answer";

/** The poll of a message, or the results that it announces. */
export function PollCard({ message }: { message: Message }) {
  const { poll, endedPoll } = message.extra ?? {};
  if (poll) return <Ballot message={message} poll={poll} />;
  return endedPoll ? <Outcome message={message} ended={endedPoll} /> : null;
}

/** A question has no Markdown, but it may name emoji, such as ":smile:". */
const withEmoji = (question: string) =>
  render(
    withDirection(question)
      .split(/(?<!\w):([\p{L}\p{M}\p{Nd}_+-]+):(?!\w)/u)
      .map((part, i) => ({ type: i % 2 ? "emoji" : "text", text: part })),
    { spans: [] },
  );

/** Whether the user may vote and end polls in a conversation. Voting needs no permission. */
function mayTakePart({ channelId }: Message): boolean {
  const channel = channelOf(channelId ?? "");
  return (
    !channel ||
    !(
      channel.archivedAt ||
      timeoutIn(channel.communityId) ||
      isPendingIn(channel.communityId) ||
      holdIn(channel.communityId)
    )
  );
}

function mayEnd(message: Message): boolean {
  const channel = channelOf(message.channelId ?? "");
  const isModerator = !!channel && (may("DELETE_ANY_MESSAGE", channel) || may("DELETE_MESSAGE", channel));
  return isModerator || message.authorId === me.value?.id;
}

function Ballot({ message, poll }: { message: Message; poll: Poll }) {
  const id = useId();
  const state = pollOf(message).value;
  /** The user's answers until the server has confirmed them. */
  const [sending, setSending] = useState<number[]>();
  const chosen = sending ?? state?.mine ?? [];
  const { counts = [], voters = 0, endedAt } = state?.results ?? {};
  const timeLeft = ago(poll.endsAt); // also renders the card again every minute
  const isOver = !!endedAt || Date.parse(poll.endsAt) <= Date.now();
  const isOpen = !isOver && mayTakePart(message);
  const choose = (answer: number) => {
    if (!isOpen || !state) return;
    const answers = toggled(chosen, answer, poll.multiple);
    setSending(answers);
    vote(message, answers)
      .catch(toastFailure)
      .finally(() => setSending((latest) => (latest === answers ? undefined : latest)));
  };
  return (
    <div class={css.card} role="group" aria-labelledby={id} aria-describedby={`${id}-note`}>
      <p id={id} class={css.question} dir="auto">
        {withEmoji(poll.question)}
      </p>
      <p id={`${id}-note`} class={css.note}>
        {isOver ? text.poll.finalResults : poll.multiple ? text.poll.selectMany : text.poll.selectOne}
      </p>
      {poll.answers.map((answer, i) => {
        const count = counts[i] ?? 0;
        const share = voters ? count / voters : 0;
        return (
          <button
            key={i}
            type="button"
            class={isOver && count > 0 && count === Math.max(...counts) ? css.winner : css.answer}
            style={{ "--share": share }}
            aria-pressed={chosen.includes(i)}
            aria-disabled={!isOpen || !state} // not `disabled`, because keyboard users still read the results
            onClick={() => choose(i)}
          >
            <span class={isOver ? css.tick : poll.multiple ? css.box : css.circle}>
              {chosen.includes(i) && <Icon of={Check} />}
            </span>
            <AnswerText answer={answer} />
            <span class={css.count}>
              <span aria-hidden="true">{state && number(count)}</span>
              <span class="hidden">{state && text.poll.votes(count)}</span> <b>{state && percent(share)}</b>
            </span>
          </button>
        );
      })}
      <p class={css.foot}>
        <span title={moment(endedAt ?? poll.endsAt)}>
          {[state && text.poll.voters(voters), isOver ? text.chat.pollEnded : text.poll.ends(timeLeft)]
            .filter(Boolean)
            .join(" · ")}
        </span>
        <span>
          <button
            type="button"
            onClick={() =>
              openDialogOnDemand(async () => (await import("./poll-voters")).PollVoters, { message, poll })
            }
          >
            {text.poll.viewVotes}
          </button>
          {isOpen && mayEnd(message) && (
            <button type="button" onClick={(event) => confirmEnd(message, event.currentTarget)}>
              {text.poll.end}
            </button>
          )}
        </span>
      </p>
    </div>
  );
}

function confirmEnd(message: Message, button: Element) {
  // The dialog returns the focus to the message, because the button disappears.
  button.closest<HTMLElement>("[data-message]")?.focus({ preventScroll: true });
  return openConfirm({
    title: text.poll.endTitle,
    note: text.poll.endNote,
    button: text.poll.end,
    action: () => endPoll(message),
  });
}

function Outcome({ message, ended: { messageId, poll, results } }: { message: Message; ended: EndedPoll }) {
  const most = Math.max(...results.counts);
  const winners = poll.answers.filter((_, i) => most > 0 && results.counts[i] === most);
  const { id } = conversationOf(message);
  const communityId = channelOf(id)?.communityId;
  return (
    <div class={css.card}>
      <p class={css.question} dir="auto">
        {withEmoji(poll.question)}
      </p>
      <p class={css.outcome}>
        {winners.length === 0
          ? text.poll.noVotes
          : rich((slot) => {
              const answers = list(
                winners.map((answer) =>
                  slot(
                    <b>
                      <AnswerText answer={answer} />
                    </b>,
                  ),
                ),
              );
              return winners.length > 1
                ? text.poll.tie({ answers, count: most })
                : text.poll.winner({ answer: answers, count: most });
            })}
      </p>
      <p class={css.foot}>
        <span>{text.chat.pollEnded}</span>
        <a href={communityId ? pathOf.channel(communityId, id, messageId) : pathOf.group(id, messageId)}>
          {text.poll.viewPoll}
        </a>
      </p>
    </div>
  );
}

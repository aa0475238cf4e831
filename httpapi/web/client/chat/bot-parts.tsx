import { Eye } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { announce } from "../command/announce";
import { labelOfUsed } from "../command/catalog";
import { Components, Dots, Failed } from "../command/components";
import { dismissRun, editRun, explainOutcome, repeatRun } from "../command/run";
import { botName, commandsIn } from "../command/usable";
import { focusTextBoxNow, textBoxFor } from "../composer/focus";
import { excerpt } from "../markdown/excerpt";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { BotTag } from "../parts/bot-tag";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { type CommandRun, privateAnswersIn } from "../state/bot-answer";
import { conversationOf } from "../state/conversation";
import { shownSpans } from "../state/extra";
import { me } from "../state/me";
import { nameHere } from "../state/nickname";
import { isRefusal } from "../state/resource";
import { authorOf, userOf } from "../state/user";
import { language, text } from "../text";
import { rich } from "../text/rich";
import { command, on } from "../wire/connection";
import * as css from "./bot-parts.module.css";
import * as row from "./message.module.css";
import * as quote from "./reply.module.css";

// What the messages of bots have besides text and embeds.

/** The line above an answer that says who has used which command. */
export function UsedCommand({ message }: { message: Message }) {
  const { userId = null, command = "", commandType } = message.extra?.interaction ?? {};
  // Original names are nearly always English, which saves the request.
  const known = (language !== "en" && commandsIn(conversationOf(message)).value) || [];
  const label = labelOfUsed(known, message.authorId, command);
  return <Used userId={userId} label={commandType === "CHAT" ? `/${label}` : label} />;
}

function Used({ userId, label }: { userId: string | null; label: string }) {
  const user = authorOf({ authorId: userId });
  const name = <b data-hue={hueOf(userId ?? "")}>{nameHere(user)}</b>;
  const command = (
    <span dir="auto">
      <span class={css.command}>{label}</span>
    </span>
  );
  return (
    <p class={quote.quote}>
      <Avatar user={user ?? { id: userId ?? "", avatarUrl: null }} size="tiny" />
      {rich((slot) => text.command.used({ name: slot(name), command: slot(command) }))}
    </p>
  );
}

/** InteractionLifetime in package protocol, in ms. */
const lifetime = 15 * 60_000;

/** The text of an answer on which the bot still works. */
export function Thinking({ message: { id, authorId, sentAt, extra } }: { message: Message }) {
  const left = Date.parse(sentAt) + lifetime - Date.now();
  const [hasExpired, setExpired] = useState(left <= 0);
  useEffect(() => {
    if (extra?.interaction?.userId === me.peek()?.id) awaited = id;
    const timer = setTimeout(setExpired, left, true);
    return () => clearTimeout(timer);
  }, []);
  if (hasExpired) return <p class={css.expired}>{text.command.noAnswer(botName(authorId))}</p>;
  return <Working>{text.command.thinking(botName(authorId))}</Working>;
}

const Working = ({ children }: { children: string }) => (
  <p class={css.working}>
    <Dots />
    {children}
  </p>
);

/** The newest answer to the user on which a bot works. Screen readers hear of no other edits of public messages. */
let awaited: string | undefined;

function announceAnswer({ authorId, spans, extra }: Message) {
  const bot = botName(authorId);
  const said = extra?.interaction?.thinking
    ? text.command.thinking(bot)
    : text.chat.arrived({ name: bot, message: excerpt(shownSpans({ spans, extra })) });
  announce(extra?.interaction?.private ? `${said} (${text.command.onlyYou})` : said);
}
on("privateAnswer", ({ message }) => announceAnswer(message));
on("updateMessage", ({ message }) => {
  if (message.id !== awaited || message.extra?.interaction?.thinking) return;
  awaited = undefined;
  announceAnswer(message);
});

/** What stands at the end of a bot's message: its components, and the mark of a private answer. */
export function Controls({ message }: { message: Message }) {
  const dismiss = ({ currentTarget }: { currentTarget: Element }) => {
    const answers = privateAnswersIn(conversationOf(message));
    const remove = () => answers.change((all) => all.filter(({ id }) => id !== message.id));
    focusTextBoxNow(currentTarget);
    command("privateAnswer.dismiss", { id: message.id }).then(remove, (failure) =>
      isRefusal(failure) ? remove() : toastFailure(failure),
    );
  };
  return (
    <>
      {message.extra?.components && <Components message={message} />}
      {message.extra?.interaction?.private && (
        <p class={css.private}>
          <Icon of={Eye} />
          {text.command.onlyYou} ·
          <button type="button" onClick={dismiss}>
            {text.command.dismiss}
          </button>
        </p>
      )}
    </>
  );
}

/** A command that the bot hasn't answered yet. It looks like the answer, so that little moves when that arrives. */
export function RunRow({ run }: { run: CommandRun }) {
  const { botId, label, outcome, draft, files } = run;
  const action = (label: string, act: (run: CommandRun) => void) => (
    <Button
      size="small"
      kind={act === repeatRun ? "plain" : "quiet"}
      onClick={({ currentTarget }) => {
        if (act === editRun) textBoxFor(currentTarget)?.focus();
        else focusTextBoxNow(currentTarget);
        act(run);
      }}
    >
      {label}
    </Button>
  );
  return (
    <li class={row.message} data-message="" data-private tabIndex={-1}>
      <div class={row.quoteLine}>
        <Used userId={me.value?.id ?? null} label={label} />
      </div>
      <span class={row.face}>
        <Avatar user={userOf(botId) ?? { id: botId, avatarUrl: null }} />
      </span>
      <div class={row.body}>
        <header class={row.head}>
          <b class={row.name} data-hue={hueOf(botId)}>
            {botName(botId)}
          </b>
          <BotTag of={{ bot: true }} />
        </header>
        {outcome ? (
          <Failed>
            {explainOutcome(outcome, botId)}
            <span>
              {!files?.length && action(text.common.retry, repeatRun)}
              {draft && action(text.message.edit, editRun)}
              {action(text.command.dismiss, dismissRun)}
            </span>
          </Failed>
        ) : (
          <Working>{text.command.sending}</Working>
        )}
      </div>
    </li>
  );
}

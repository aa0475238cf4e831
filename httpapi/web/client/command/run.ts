import { signal } from "@preact/signals";
import { openDialog } from "../parts/open";
import type { Failure } from "../sdk/failure";
import { newUuid } from "../sdk/uuid";
import { type CommandRun, commandRuns } from "../state/bot-answer";
import { type Conversation, conversationFields } from "../state/conversation";
import { draftOf, plainText, returnDraft } from "../state/draft";
import { addFiles } from "../state/upload";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { interact, type Outcome, type Send } from "./interaction";
import { BotModal } from "./modal";
import { botName } from "./usable";

/** Starts an interaction that the bot may answer with a modal. */
export const start = (where: Conversation, send: Send, report: (outcome: Outcome) => void) =>
  interact(send, (outcome) => {
    report(outcome);
    const { modal, id: interactionId = "", botId = "" } = outcome.answer ?? {};
    if (modal) openDialog(BotModal, { where, interactionId, botId, modal });
  });

export const explainOutcome = ({ failure }: Outcome, botId: string | null) =>
  failure ? explain(failure) : text.command.noAnswer(botName(botId));

/** The command that the server has refused last, and that is back in its text box. */
export const refusal = signal<{ draftId: string; text: string; failure: Failure } | undefined>(undefined);

/** The list keeps this many commands that no bot has answered. */
const maxRuns = 10;

/** Sends a command, and shows it at the end of its list until the bot answers. */
export function runCommand(wanted: Omit<CommandRun, "id" | "list" | "outcome">) {
  const { where, request } = wanted;
  const run: CommandRun = { ...wanted, id: newUuid(), list: request.parentMessageId ?? where.id, outcome: undefined };
  // An earlier failure would stand below the answer, and seem to be about this command.
  const others = commandRuns.peek().filter(({ list, outcome }) => list !== run.list || !outcome);
  commandRuns.value = [...others.slice(1 - maxRuns), run];
  const report = ({ answer, failure }: Outcome) => {
    if (answer) return dismissRun(run);
    if (failure && run.draft && draftOf(run.list).length === 0) {
      refusal.value = { draftId: run.list, text: plainText(run.draft), failure };
      return editRun(run);
    }
    commandRuns.value = commandRuns
      .peek()
      .map((other) => (other.id === run.id ? { ...run, outcome: { failure } } : other));
  };
  start(where, (fields) => command("command.use", { ...conversationFields(where), ...request, ...fields }), report);
}

export function dismissRun({ id }: CommandRun) {
  commandRuns.value = commandRuns.peek().filter((run) => run.id !== id);
}

export function repeatRun(run: CommandRun) {
  dismissRun(run);
  runCommand(run);
}

/** Puts a command back into its text box. Its files are uploaded again, because the first ones may be in use. */
export function editRun(run: CommandRun) {
  dismissRun(run);
  addFiles(run.list, run.files ?? []);
  returnDraft(run.list, [...(run.draft ?? [])]);
}

import { type Cancel, type Clock, systemClock } from "../sdk/clock";
import type { Failure } from "../sdk/failure";
import type { InteractionAnswered } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { on } from "../wire/connection";
import { botLocales } from "./locale";

/** What has become of an interaction. Without `answer` and `failure`, the bot hasn't answered in time. */
export interface Outcome {
  answer?: InteractionAnswered;
  /** Why the server has refused it. */
  failure?: Failure;
}

/** Sends a request with these additional fields. */
export type Send = (fields: { nonce: string; locale: string }) => Promise<unknown>;

/** In ms after the server's reply. The second is longer than AnswerDeadline in package protocol. */
const reportAfter = 3000;
const forgetAfter = 15_000;

/** By nonce. Only this tab knows them, so the user's other tabs ignore the answers. */
const waiting = new Map<string, (answer: InteractionAnswered) => void>();

export const handleAnswer = (answer: InteractionAnswered) => waiting.get(answer.nonce)?.(answer);
on("interactionAnswered", handleAnswer);

/** Starts an interaction, and reports its outcome. After a failure, a late answer is reported too. */
export function interact(send: Send, report: (outcome: Outcome) => void, clock: Clock = systemClock) {
  const nonce = newUuid();
  let cancelReport: Cancel | undefined;
  waiting.set(nonce, (answer) => {
    waiting.delete(nonce);
    cancelReport?.();
    report({ answer });
  });
  const handleReply = (failure?: Failure) => {
    if (!waiting.has(nonce)) return; // the answer has overtaken the reply
    if (failure)
      report({ failure }); // if the connection broke, the bot may still answer
    else cancelReport = clock.after(reportAfter, () => report({}));
    clock.after(forgetAfter, () => waiting.delete(nonce));
  };
  send({ nonce, locale: botLocales()[0] ?? "" }).then(() => handleReply(), handleReply);
}

import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { Autocomplete } from "../command/autocomplete";
import { handleAnswer, interact, type Send } from "../command/interaction";
import { offline } from "../sdk/failure";
import { FakeClock } from "./fake-clock";

/** A request whose reply and answer the test gives. */
function request() {
  let nonce = "";
  let settle = (_: unknown) => {};
  const send: Send = (fields) => {
    nonce = fields.nonce;
    return new Promise((resolve) => {
      settle = resolve;
    });
  };
  return {
    send,
    isSent: () => nonce !== "",
    async reply(isRefused = false) {
      settle(isRefused ? Promise.reject(offline()) : {});
      await new Promise((handled) => setTimeout(handled));
    },
    answer: (name = "", to = nonce) =>
      handleAnswer({ id: "", nonce: to, botId: "", type: "CHOICES", choices: [{ name, value: name }] }),
  };
}

test("an interaction reports its answer once, and a failure until then", async () => {
  const cases = {
    "reply 2999 answer 9000": "answer",
    "answer reply 9000": "answer",
    "reply answer answer": "answer",
    "9000 reply 2999": "",
    "reply foreign 3000": "silence",
    "reply 9000 answer": "silence answer",
    "reply 15000 answer": "silence",
    "refuse 9000": "failure",
    "refuse answer": "failure answer",
  };
  for (const [steps, want] of Object.entries(cases)) {
    const [clock, one, reports] = [new FakeClock(), request(), [] as string[]];
    interact(
      one.send,
      ({ answer, failure }) => reports.push(answer ? "answer" : failure ? "failure" : "silence"),
      clock,
    );
    for (const step of steps.split(" ")) {
      if (step === "reply" || step === "refuse") await one.reply(step === "refuse");
      else if (step === "answer") one.answer();
      else if (step === "foreign") one.answer("", "the nonce of another tab");
      else clock.advance(Number(step));
    }
    assert.equal(reports.join(" "), want, steps);
  }
});

test("late suggestions and failures never replace newer ones", async () => {
  const clock = new FakeClock();
  const autocomplete = new Autocomplete(clock);
  const ask = async (question: string) => {
    const one = request();
    autocomplete.ask("song", question, one.send);
    clock.advance(200);
    await one.reply();
    return one;
  };
  const shown = () =>
    `${autocomplete.latest.value?.question}: ${autocomplete.latest.value?.answer?.choices?.[0]?.name}`;

  const withdrawn = request();
  autocomplete.ask("song", "", withdrawn.send)();
  const [first, second, , fourth] = [await ask("l"), await ask("lo"), await ask("lou"), await ask("loud")];
  assert.equal(withdrawn.isSent(), false);
  second.answer("Low");
  assert.equal(shown(), "lo: Low");
  first.answer("La");
  clock.advance(2999); // the third has failed by now
  assert.equal(shown(), "lo: Low");
  clock.advance(1);
  assert.equal(shown(), "loud: undefined");
  fourth.answer("Loud");
  assert.equal(shown(), "loud: Loud");
});

import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { changesOf, draftOf } from "../event/draft";
import { linkedEvents } from "../event/linked";
import { choiceOf, describeRepeat } from "../event/repeat";
import { localTimeOf, startingAt } from "../event/time";
import type { Repeat, ScheduledEvent } from "../sdk/types";
import { text } from "../text";

test("a rule has words, and a choice in the form unless only bots can set it", () => {
  const fifthFriday = "2027-01-29T23:30";
  const rows: [Repeat, string, string?][] = [
    [{ frequency: "daily", interval: 3 }, "Every 3 days"],
    [{ frequency: "daily", weekdays: [4, 3, 2, 1, 0] }, "Every weekday (Monday to Friday)", "workdays"],
    [{ frequency: "daily", weekdays: [5, 6] }, "Every week on Saturday and Sunday"],
    [{ frequency: "weekly", interval: 2, weekdays: [4] }, "Every 2 weeks on Friday", "biweekly"],
    [{ frequency: "monthly" }, "Every month on day 29", "sameDate"],
    [{ frequency: "monthly", week: 5 }, "Every month on the fifth Friday", "sameWeek"],
    [{ frequency: "monthly", week: -1 }, "Every month on the last Friday", "lastWeek"],
  ];
  for (const [rule, words, choice] of rows)
    assert.deepEqual([describeRepeat(rule, fifthFriday), choiceOf(rule, fifthFriday)], [words, choice]);
});

test("a mistake in a translation doesn't change a rule", () => {
  const { nthWeekday } = text.event;
  text.event.nthWeekday = { ...nthWeekday, fifth: nthWeekday.last };
  const choice = choiceOf({ frequency: "monthly", week: -1 }, "2027-01-29T23:30");
  text.event.nthWeekday = nthWeekday;
  assert.equal(choice, "lastWeek");
});

test("local times follow their zone, and the end follows the start", () => {
  assert.equal(localTimeOf("2027-03-27T23:00:00Z", "Europe/Berlin"), "2027-03-28T00:00");
  assert.equal(localTimeOf("2027-03-28T01:00:00Z", "Europe/Berlin"), "2027-03-28T03:00");
  const night = { start: "2027-03-20T22:00", end: "2027-03-21T04:00" };
  assert.equal(startingAt(night, "2027-03-27T22:00").end, "2027-03-28T04:00");
  assert.deepEqual(startingAt(night, ""), { ...night, start: "" });
  assert.equal(startingAt({ ...night, end: "" }, night.end).end, "");
});

test("an edit sends only its changes, and keeps a rule that the form lacks", () => {
  const schedule = {
    timeZone: "Europe/Berlin",
    start: "2027-03-26T20:00",
    end: "2027-03-26T22:00",
    repeat: { frequency: "daily", interval: 3 },
  };
  const event = {
    name: "Knots",
    channelId: "quay",
    schedule,
    current: { originalStart: "2027-03-29T18:00:00Z" },
  } as ScheduledEvent;
  const draft = draftOf(event);
  assert.deepEqual(changesOf({ ...draft, name: "Splices" }, event), { name: "Splices" });
  assert.deepEqual(changesOf({ ...draft, channelId: "", location: "Pier" }, event), { location: "Pier" });
  assert.deepEqual(changesOf({ ...draft, timeZone: "UTC" }, event), {
    schedule: { ...schedule, timeZone: "UTC", start: "2027-03-29T20:00", end: "2027-03-29T22:00" },
  });
});

test("the first three different links get cards, unless their author has hidden them", () => {
  const link = (digit: string) => `https://a.test/c/${"c".repeat(36)}/events/${digit.repeat(36)}`;
  for (const [written, want] of Object.entries({ "1 1 **2** 3 4": "123", "||1|| `2` <3> [here](4)": "4" })) {
    const found = linkedEvents([{ type: "PLAINTEXT", text: written.replace(/\d/g, link) }]);
    assert.equal(found.map(({ eventId }) => eventId[0]).join(""), want);
  }
});

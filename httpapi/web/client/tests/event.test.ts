import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { changesOf, draftOf, endAsLastDate, inTimeZone, mayLoseDates, scheduleOf } from "../event/draft";
import { linkedEvents } from "../event/linked";
import { choiceOf, describeRepeat, overlaps } from "../event/repeat";
import { localTimeOf, startingAt } from "../event/time";
import type { Repeat, ScheduledEvent } from "../sdk/types";
import { text } from "../text";

const asSent = (value: unknown) => JSON.parse(JSON.stringify(value));

test("a rule has words, and a choice in the form unless only bots can set it", () => {
  const fifthFriday = "2027-01-29T23:30";
  const rows: [Repeat, string, string?][] = [
    [{ frequency: "daily", interval: 3 }, "Every 3 days"],
    [{ frequency: "daily", weekdays: [4, 3, 2, 1, 0] }, "Every weekday (Monday to Friday)", "workdays"],
    [{ frequency: "daily", weekdays: [5, 6] }, "Every week on Saturday and Sunday"],
    [{ frequency: "weekly", interval: 2, weekdays: [4] }, "Every 2 weeks on Friday", "biweekly"],
    [{ frequency: "weekly", weekdays: [4, 1] }, "Every week on Tuesday and Friday", "weekly"],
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
  assert.deepEqual(asSent(changesOf(inTimeZone(draft, "UTC", event), event)), {
    schedule: { ...schedule, timeZone: "UTC", start: "2027-03-29T20:00", end: "2027-03-29T22:00" },
  });
});

test("a date can last until the next one starts", () => {
  const start = "2027-02-01T18:00"; // a Monday
  const rows: [Repeat, string][] = [
    [{ frequency: "daily" }, "02-02"],
    [{ frequency: "daily", weekdays: [0, 1, 2, 3, 4] }, "02-02"],
    [{ frequency: "weekly" }, "02-08"],
    [{ frequency: "weekly", weekdays: [0, 5] }, "02-03"],
    [{ frequency: "weekly", interval: 2, weekdays: [0, 5] }, "02-06"],
    [{ frequency: "monthly", weekdays: [0], week: 1 }, "03-01"],
  ];
  for (const [rule, day] of rows) {
    const found = ["18:00", "18:01"].map((time) => overlaps({ start, end: `2027-${day}T${time}` }, rule));
    assert.deepEqual(found, [false, true], JSON.stringify(rule));
  }
  assert.equal(overlaps({ start, end: "" }, { frequency: "daily" }), false);
  assert.equal(overlaps({ start, end: "2028-02-01T18:00" }, undefined), false);
});

test("the end of a whole series becomes its last date", () => {
  for (const [entered, end, lastDate] of [
    ["2027-03-29T20:00", "2027-02-01T20:00", "2027-03-29"],
    ["2027-03-30T02:00", "2027-02-02T02:00", "2027-03-29"],
    ["2027-03-29T18:00", "", "2027-03-29"],
  ] as const)
    assert.deepEqual(endAsLastDate({ start: "2027-02-01T18:00", end: entered }), { end, lastDate });
});

test("a series in UTC keeps its moments in the time zone that it gets", () => {
  const [timeZone, start, end] = ["America/Los_Angeles", "2027-06-07T19:00", "2027-06-07T21:00"];
  const rows: [Repeat, Repeat][] = [
    [{ frequency: "weekly", weekdays: [1] }, { frequency: "weekly" }],
    [
      { frequency: "weekly", weekdays: [0, 1], lastDate: "2027-08-01" },
      { frequency: "weekly", weekdays: [0, 6], lastDate: "2027-07-31" },
    ],
    [
      { frequency: "daily", weekdays: [1, 2, 3, 4, 5] },
      { frequency: "daily", weekdays: [0, 1, 2, 3, 4] },
    ],
    [
      { frequency: "weekly", interval: 3, weekdays: [1] },
      { frequency: "weekly", interval: 3, weekdays: [0] },
    ],
    [
      { frequency: "monthly", weekdays: [1], week: 2 },
      { frequency: "monthly", weekdays: [0], week: 1 },
    ],
  ];
  for (const [inUtc, repeat] of rows) {
    const event = {
      schedule: { timeZone: "UTC", start: "2027-06-08T02:00", end: "2027-06-08T04:00", repeat: inUtc },
      current: { originalStart: "2027-06-08T02:00:00Z" },
    } as ScheduledEvent;
    const passing = inTimeZone(draftOf(event), "Asia/Tokyo", event);
    assert.deepEqual(asSent(scheduleOf(inTimeZone(passing, timeZone, event))), { timeZone, start, end, repeat });
    assert.equal(inTimeZone({ ...passing, start: "2027-06-08T10:00" }, timeZone, event).start, "2027-06-08T10:00");
  }
});

test("the form warns if a monthly series from UTC has other dates in its new zone", () => {
  const rows: [string, Repeat, boolean][] = [
    ["2027-02-01T01:00", { frequency: "monthly" }, true],
    ["2027-02-03T01:00", { frequency: "monthly", weekdays: [2], week: 1 }, true],
    ["2027-02-03T01:00", { frequency: "monthly" }, false],
    ["2027-02-01T18:00", { frequency: "monthly", weekdays: [0], week: 1 }, false],
    ["2027-02-01T01:00", { frequency: "weekly" }, false],
  ];
  for (const [start, repeat, warns] of rows) {
    const event = {
      schedule: { timeZone: "UTC", start, repeat },
      current: { originalStart: `${start}:00Z` },
    } as ScheduledEvent;
    assert.equal(mayLoseDates(draftOf(event), event), false);
    assert.equal(mayLoseDates(inTimeZone(draftOf(event), "America/New_York", event), event), warns, start);
  }
});

test("the first three different links get cards, unless their author has hidden them", () => {
  const link = (digit: string) => `https://a.test/c/${"c".repeat(36)}/events/${digit.repeat(36)}`;
  for (const [written, want] of Object.entries({ "1 1 **2** 3 4": "123", "||1|| `2` <3> [here](4)": "4" })) {
    const found = linkedEvents([{ type: "PLAINTEXT", text: written.replace(/\d/g, link) }]);
    assert.equal(found.map(({ eventId }) => eventId[0]).join(""), want);
  }
});

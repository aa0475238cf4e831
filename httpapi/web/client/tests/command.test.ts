import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { findCommands, labelOfUsed, slashCommandsOf } from "../command/catalog";
import { chosenSpan, looksLikeCommand, parseCommand, placeOfCursor } from "../command/parse";
import { countOf, defaultsOf, toggled } from "../command/selection";
import { type FindEntities, partialValues, readValues } from "../command/value";
import type { BotCommand, CommandOption, Component, Message } from "../sdk/types";
import { withAnswers } from "../state/bot-answer";
import { plainText } from "../state/draft";
import { type DraftSpan, plainSpan, withText } from "../state/draft-span";
import type { Upload } from "../state/upload";
import { loadTexts, text } from "../text";

const option = (name: string, type: CommandOption["type"], more?: Partial<CommandOption>): CommandOption => ({
  name,
  type,
  description: "",
  ...more,
});
const command = (name: string, botId: string, options?: CommandOption[], more?: Partial<BotCommand>): BotCommand => ({
  id: `${botId}-${name}`,
  botId,
  updatedAt: "",
  type: "CHAT",
  name,
  options,
  ...more,
});
const required = { required: true };
const colors = [
  { name: "Dark red", value: "r" },
  { name: "Blue", value: "b" },
];

const all = slashCommandsOf([
  command("ping", "Heron"),
  command("help", "Heron"),
  command("help", "Coot", [option("topic", "STRING")]),
  command("Report", "Coot", [], { type: "MESSAGE" }),
  command("roll", "Coot", [
    option("sides", "INTEGER", { ...required, minValue: 2, maxValue: 100 }),
    option("bonus", "NUMBER"),
    option("secret", "BOOLEAN"),
    option("color", "STRING", { choices: colors }),
  ]),
  command(
    "say",
    "Heron",
    [option("text", "STRING", { ...required, minLength: 2 }), option("note", "STRING", { maxLength: 3 })],
    {
      description: "Repeats a text",
    },
  ),
  command("role", "Heron", [
    option("add", "SUBCOMMAND", { options: [option("member", "USER", required)] }),
    option("color", "GROUP", { options: [option("reset", "SUBCOMMAND")] }),
  ]),
  command("play", "Coot", [option("song", "STRING", { autocomplete: true }), option("volume", "INTEGER")]),
  command("compare", "Coot", [option("old", "ATTACHMENT", required), option("new", "ATTACHMENT")]),
  command("wetter", "Coot", [option("ort", "STRING", { names: { "en-US": "city" } })], {
    names: { "en-US": "weather" },
  }),
]);

type Draft = string | (string | DraftSpan)[];
const spansOf = (draft: Draft) => [draft].flat().map((part) => (typeof part === "string" ? plainSpan(part) : part));
const parsed = (draft: Draft) => parseCommand(spansOf(draft), all);

const member = (id: string, username: string, name: string) => ({
  id,
  name,
  sign: "@" as const,
  user: { id, username, displayName: name, avatarUrl: null },
});
const find: FindEntities = async () => [
  member("1", "mara", "Mara B"),
  member("2", "mara2", "Mara"),
  member("3", "a", "Ann"),
  member("4", "b", "Ann"),
];

/** The values as "name=value", or the mistake as "option: message". */
async function sent(draft: Draft, files: Partial<Upload>[] = []) {
  const result = await readValues(parsed(draft), files as Upload[], find);
  return Array.isArray(result)
    ? result.map(({ name, value }) => `${name}=${value}`).join()
    : `${result.option}: ${result.message}`;
}

test("a text names a command, may mean several, or is a message", () => {
  const cases: [Draft, string | undefined, number][] = [
    ["/ping", "Heron-ping ping", 1],
    ["/PING ", "Heron-ping ping", 1],
    ["/role  color reset", "Heron-role role color reset", 1],
    ["/weather", "Coot-wetter wetter", 1],
    ["/wetter", "Coot-wetter wetter", 1],
    ["/help", undefined, 2],
    [[chosenSpan("/help", "Coot-help help"), " x"], "Coot-help help", 1],
    [[chosenSpan("/help", "deleted help")], undefined, 2],
    ["/role", undefined, 2],
    ["/role ad member:x", undefined, 2],
    ["/pin", undefined, 0],
    ["/pingu", undefined, 0],
    ["/tmp is full", undefined, 0],
    ["/Report", undefined, 0],
    ["/ ping", undefined, 0],
  ];
  for (const [draft, key, count] of cases) {
    const { slash, candidates } = parsed(draft);
    assert.deepEqual([slash?.key, candidates.length], [key, count], JSON.stringify(draft));
  }
  assert.equal(parsed("/role ad member:x").nameEnd, "/role ad".length);
});

test("the search puts names before descriptions, and keeps the commands of a bot together", () => {
  const found = (typed: string) => findCommands(all, typed, (id) => id).map(({ label }) => label);
  assert.deepEqual(found("ro"), ["roll", "role add", "role color reset", "help", "ping", "say"]); // "Heron" has it too
  assert.deepEqual(found("res"), ["role color reset"]);
  assert.deepEqual(found("role a").at(0), "role add");
  assert.deepEqual(found("text repeats"), ["say"]);
  assert.deepEqual(found("wett"), ["weather"]);
  assert.deepEqual(found("tmp is full"), []);
});

test("typed and pasted options become values, or a mistake at the option", async () => {
  const id = "0a1b2c3d-0000-4000-8000-0a1b2c3d4e5f";
  const cases: [Draft, string][] = [
    ["/ping", ""],
    ["/ping now", `undefined: ${text.command.strayText}`],
    ["/help", `undefined: ${text.command.chooseCommand}`],
    ["/roll 6", "sides=6"],
    ["/roll secret: TRUE\nSides:+20 bonus:-.5 color:dark red ", "secret=true,sides=20,bonus=-0.5,color=r"],
    ["/roll sides:6 color:b bonus:", "sides=6,color=b"],
    ["/roll", `sides: ${text.command.required}`],
    ["/roll sides: secret:true", `sides: ${text.command.required}`],
    ["/roll sides:1", `sides: ${text.form.atLeast("2")}`],
    ["/roll sides:101", `sides: ${text.form.atMost("100")}`],
    ["/roll sides:2.5", `sides: ${text.form.wholeNumber}`],
    ["/roll sides:6 sides:7", `sides: ${text.form.wholeNumber}`],
    ["/roll sides:6 bonus:0x10", `bonus: ${text.form.number}`],
    ["/roll sides:6 bonus:1e99", `bonus: ${text.form.atMost(`${Number.MAX_SAFE_INTEGER}`)}`],
    ["/roll sides:6 secret:maybe", `secret: ${text.command.chooseFromList}`],
    ["/say see https://example.org at 10:30", "text=see https://example.org at 10:30"],
    ["/say text:a \\note: b \\c: d note:🙂🙂🙂", "text=a note: b \\c: d,note=🙂🙂🙂"],
    ["/say text:a", `text: ${text.form.tooShort(2)}`],
    ["/say text:ab note:long", `note: ${text.form.tooLong(3)}`],
    [["/say text:hi ", { type: "USER_MENTION", text: "@Mara", userId: "1" }, "!"], "text=hi <@1>!"],
    ["/weather city:Kiel", "ort=Kiel"],
    ["/wetter ort:Kiel", "ort=Kiel"],
    [["/play song:", chosenSpan("Loud volume: 11", "42"), " volume:3"], "song=42,volume=3"],
    [["/play song:", chosenSpan("Loud", "42"), " and clear"], "song=Loud and clear"],
    [["/role add member:", chosenSpan("@Ann", "4"), " "], "member=4"],
    ["/role add member:@Mara", "member=1"],
    ["/role add mara b", "member=1"],
    [`/role add member:${id}`, `member=${id}`],
    ["/role add member:Ann", `member: ${text.command.severalMatches}`],
    ["/role add member:An", `member: ${text.command.noMatch}`],
  ];
  for (const [draft, want] of cases) assert.equal(await sent(draft), want, JSON.stringify(draft));
});

test("a chosen value is forgotten when its text is edited", async () => {
  const draft = spansOf(["/play song:", chosenSpan("Loud", "42")]);
  assert.equal(await sent(withText(draft, "/play volume:1 song:Loud", 15)), "volume=1,song=42");
  assert.equal(await sent(withText(draft, "/play song:Louder", 17)), "song=Louder");
});

test("options take the files that they name, and then the others in order", async () => {
  const files = [
    { name: "a.png", file: "A" },
    { name: "b.png", file: "B" },
  ];
  assert.equal(await sent("/compare", files), "old=A,new=B");
  assert.equal(await sent("/compare new:a.png", files), "new=A,old=B");
  assert.equal(await sent("/compare old:c.png", files), `old: ${text.command.noFile}`);
  assert.equal(await sent("/compare"), `old: ${text.command.required}`);
  assert.equal(await sent("/compare", [{ name: "a.png", state: "refused" }]), `old: ${text.command.brokenFile}`);
});

test("the cursor is in a value, at the name of an option, or both", () => {
  const cases: [Draft, string | undefined, string | undefined][] = [
    ["/roll|", undefined, undefined],
    ["/roll |", undefined, "sides bonus secret color"],
    ["/roll s|", "sides", "sides secret"],
    ["/roll 6|", "sides", undefined],
    ["/roll sides:|", "sides", undefined],
    ["/roll sides: |", "sides", undefined],
    ["/roll sides:6 |", undefined, "bonus secret color"],
    ["/roll sides:6 c|", undefined, "color"],
    ["/roll sides:6| color:Blue", "sides", undefined],
    ["/roll color:Dark |", "color", undefined],
    ["/roll color:Dark red |", undefined, "sides bonus secret"],
    ["/say text:oh |", "text", undefined],
    ["/say text:oh no|", "text", "note"],
    [["/play song:", chosenSpan("Loud", "42"), " |"], undefined, "volume"],
  ];
  for (const [marked, value, names] of cases) {
    const cursor = plainText(spansOf(marked)).indexOf("|");
    const draft = spansOf(marked).map((span) => ({ ...span, text: span.text?.replace("|", "") }));
    const place = placeOfCursor(parsed(draft), plainText(draft), cursor);
    const got = [place.value?.option.name, place.names?.options.map(({ name }) => name).join(" ")];
    assert.deepEqual(got, [value, names], JSON.stringify(marked));
  }
});

test("autocomplete gets the focused text and the valid other values", () => {
  const valuesOf = (draft: string) => {
    const typed = parsed(draft);
    return typed.options[0] && partialValues(typed, typed.options[0]).map(({ name, value }) => `${name}=${value}`);
  };
  assert.deepEqual(valuesOf("/play song: volume:3"), ["song=", "volume=3"]);
  assert.deepEqual(valuesOf("/play song:Lo volume:loud"), ["song=Lo"]);
});

test("a select menu keeps its values within its limits", () => {
  const options = ["a", "b", "c"].map((value) => ({ label: value, value, default: value === "b" }));
  const select = (more: Partial<Component>): Component => ({ type: "STRING_SELECT", options, ...more });
  assert.deepEqual(defaultsOf(select({})), ["b"]);
  assert.deepEqual(defaultsOf({ type: "USER_SELECT", defaultValues: [{ type: "USER", id: "1" }] }), ["1"]);
  assert.deepEqual(countOf(select({ maxValues: 25 })), { least: 1, most: 3 });
  assert.deepEqual(toggled(select({}), ["b"], "a"), ["a"]);
  assert.deepEqual(toggled(select({}), ["b"], "b"), ["b"]);
  assert.deepEqual(toggled(select({ minValues: 0 }), ["b"], "b"), []);
  assert.deepEqual(toggled(select({ maxValues: 2 }), ["b"], "a"), ["b", "a"]);
  assert.deepEqual(toggled(select({ maxValues: 2 }), ["b", "a"], "c"), ["b", "a"]);
  assert.deepEqual(toggled(select({ maxValues: 2 }), ["b", "a"], "b"), ["a"]);
});

test("private answers stand between the loaded messages by their time", () => {
  const at = (times: string) => [...times].map((sentAt) => ({ sentAt }) as Message);
  const merged = (rows: string, atStart: boolean, atEnd: boolean) =>
    withAnswers(at(rows), at("13578"), atStart, atEnd)
      .map(({ sentAt }) => sentAt)
      .join("");
  assert.equal(merged("246", true, true), "12345678");
  assert.equal(merged("246", false, true), "2345678");
  assert.equal(merged("246", true, false), "123456");
  assert.equal(merged("", true, true), "13578");
});

test("a used command has the label of its own bot", () => {
  const known = [command("wetter", "Coot", [option("heute", "SUBCOMMAND")], { names: { "en-US": "weather" } })];
  assert.equal(labelOfUsed(known, "Coot", "wetter heute"), "weather heute");
  assert.equal(labelOfUsed(known, "Heron", "wetter heute"), "wetter heute");
});

test("in German, commands have their German names, and numbers a decimal comma", async () => {
  Object.defineProperty(navigator, "languages", { value: ["de-AT"], configurable: true });
  await loadTexts();
  const bonus = option("bonus", "NUMBER", { names: { de: "zuschlag" }, maxValue: 2.5 });
  const german = slashCommandsOf([command("roll", "Coot", [bonus], { names: { de: "würfeln", "en-US": "dice" } })]);
  const read = (draft: string) => readValues(parseCommand(spansOf(draft), german), [], find);
  assert.equal(findCommands(german, "wurf", String)[0]?.label, "würfeln");
  assert.deepEqual(await read("/würfeln zuschlag:1,5"), [{ name: "bonus", value: "1.5" }]);
  assert.deepEqual(await read("/roll bonus:3"), { option: "bonus", message: "Höchstens 2,5." });
});

test("only text with a named option looks like a command", () => {
  for (const text of ["/tickets team:@Support", "/role add member:@mara", "/würfeln größe:6"])
    assert.ok(looksLikeCommand(text), text);
  for (const text of ["/tmp is full", "/tmp is full: help", "/me at 10:30", "/see https://example.org", " /a b:c"])
    assert.ok(!looksLikeCommand(text), text);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { maxSpans } from "../sdk/limits";
import "./browser";
import { freeName, nameFromFile } from "../expression/emoji-name";
import { inspect } from "../expression/emoji-picture";
import type { Span, SpanInput } from "../sdk/types";
import { draftFrom, plainSpan, withText } from "../state/draft-span";
import { withEmoji } from "../state/typed-emoji";

const find = (typed: string) =>
  [":party:", ":100:", ":_a_:", ":草:", ":é:"].includes(typed) ? typed.slice(1, -1) : undefined;
const show = (spans: readonly SpanInput[]) =>
  spans.map(({ type, text, emojiId }) => (type === "EMOJI" ? `{${emojiId}}` : text)).join("");

test("typed custom emoji become spans", () => {
  const rows: [typed: string, spans?: string][] = [
    [":party:", "{party}"],
    ["yes:party: :party::party:!", "yes{party} {party}{party}!"],
    ["**:party:** ||:_a_:||", "**{party}** ||{_a_}||"],
    [":other::party: :other: :party:", ":other::party: :other: {party}"],
    ["これは:草:です、:party:だ :e\u0301:", "これは{草}です、{party}だ {é}"],
    ["at 10:100:5 in std::party::x, ключ:party:значение"],
    ["`:party:` and \\:party:"],
    ["```\n:party:\n```"],
    ["https://example.org/:party:/x"],
  ];
  for (const [typed, spans = typed] of rows) assert.equal(show(withEmoji([plainSpan(typed)], find)), spans);
});

test("emoji never make a message exceed the limit of spans", () => {
  const typed = ":party: ".repeat(200);
  const spans = withEmoji([plainSpan(typed)], find);
  assert.ok(spans.length <= maxSpans && spans.length > maxSpans - 4);
  assert.equal(spans.map(({ text }) => text).join(""), typed);
});

test("an edit keeps an emoji that was renamed", () => {
  const stored = [{ type: "EMOJI", text: ":old:", emojiId: "party" }, plainSpan(" a")] as Span[];
  const edited = withText(
    draftFrom(stored, () => ""),
    ":old: ab",
    8,
  );
  assert.equal(show(withEmoji(edited, find)), "{party} ab");
});

test("emoji are named after their files", () => {
  const rows: [file: string, name?: string][] = [
    ["party-parrot.gif", "party_parrot"],
    ["Blob Cat (2).PNG", "blob_cat"],
    ["wave - Copy.png", "wave"],
    ["logo@2x.png.webp", "logo"],
    ["4821-thinking.png", "thinking"],
    ["100_points.png", "100_points"],
    [":Grüße:.gif", "grüße"],
    ["don't.jpg", "dont"],
    ["1043567890123456789.webp", "1043567890123456789"],
    [`${"a".repeat(31)}-b.png`, "a".repeat(31)],
    ["草.png", "草"],
    ["Привет, мир!.png", "привет_мир"],
    ["か\u3099んは\u3099れ.png", "がんばれ"],
    ["नमस्ते.png", "नमस्ते"],
    [`${"𠮷".repeat(33)}.png`, "𠮷".repeat(32)],
    ["❤️.png"],
    ["x.png"],
  ];
  for (const [file, name] of rows) assert.equal(nameFromFile(file), name);
  const long = "a".repeat(32);
  const isTaken = (name: string) => ["cat", "cat_2", long].includes(name);
  assert.deepEqual(
    ["dog", "cat", long].map((name) => freeName(name, isTaken)),
    ["dog", "cat_3", `${"a".repeat(30)}_2`],
  );
});

test("animations are recognized by their content", () => {
  const frame = "!\xF9\x04\x00\x0A\x00\x00\x00,....";
  const rows: [content: string, type: string | undefined, isAnimated: boolean][] = [
    [`GIF89a${frame}`, "image/gif", false],
    [`GIF89a${frame}${frame}`, "image/gif", true],
    ["\x89PNG....IHDR....IDAT..acTL", "image/png", false],
    ["\x89PNG....IHDR....acTL....IDAT", "image/png", true],
    ["RIFF....WEBPVP8X....\x10", "image/webp", false],
    ["RIFF....WEBPVP8X....\x12", "image/webp", true],
    ["\xFF\xD8\xFF", undefined, false],
  ];
  for (const [content, type, isAnimated] of rows) {
    const found = inspect(Uint8Array.from(content, (char) => char.charCodeAt(0)));
    assert.deepEqual([found.type, found.isAnimated], [type, isAnimated]);
  }
});

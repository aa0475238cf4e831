import assert from "node:assert/strict";
import { test } from "node:test";
import type { ComponentChildren, VNode } from "preact";
import "./browser";
import { fieldsPerRow } from "../chat/embed-fields";
import { spansOfBotText } from "../markdown/bot-spans";
import { BotTitle } from "../markdown/bot-text";
import { excerpt, sourceText } from "../markdown/excerpt";
import { plainSpan } from "../state/draft-span";

test("inline fields share a row, and the last ones fill it", () => {
  const counts = (layout: string, columns: number) =>
    fieldsPerRow(
      [...layout].map((kind) => ({ inline: kind === "i" })),
      columns,
    ).join("");
  assert.equal(counts("iiiii-i--ii", 3), "33322111122");
  assert.equal(counts("iii", 2), "221");
});

test("IDs in angle brackets become mentions and emoji", () => {
  const id = "0a1b2c3d-0000-4000-8000-0a1b2c3d4e5f";
  const found = (source: string) =>
    spansOfBotText(source)
      .filter(({ text }) => text)
      .map(({ type, text, userId, roleId, channelId, emojiId }) => {
        const hasId = (userId ?? roleId ?? channelId ?? emojiId) === id;
        return hasId ? type : text;
      });
  assert.deepEqual(found(`by <@!${id}><@&${id}><#${id}><a:wave:${id}>.`), [
    "by ",
    "USER_MENTION",
    "ROLE_MENTION",
    "CHANNEL_MENTION",
    "EMOJI",
    ".",
  ]);
  assert.deepEqual(found("<@80351110224678912><:wave:80351110224678912>"), ["@Unknown user", ":wave:"]);
  assert.deepEqual(found("<@bea> <b>"), ["<@bea> <b>"]);
});

test("excerpts and copies of an embed have no IDs", () => {
  const id = "0a1b2c3d-0000-4000-8000-0a1b2c3d4e5f";
  const spans = [plainSpan("Hi"), plainSpan(`\n**Ask <@&${id}>** <b> <a:wave:${id}>`)];
  assert.equal(excerpt(spans), "Hi Ask @Unknown role <b> :wave:");
  assert.equal(sourceText(spans), "Hi\n**Ask @Unknown role** <b> :wave:");
});

test("a title has formats, but no blocks or links", () => {
  const show = (node: ComponentChildren): string => {
    if (Array.isArray(node)) return node.map(show).join("");
    if (!node || typeof node !== "object") return String(node || "");
    const { type, props } = node as VNode<{ children?: ComponentChildren; to?: string }>;
    return typeof type === "string" || props.to
      ? `<${props.to ?? type}>${show(props.children)}</>`
      : show(props.children);
  };
  const titles = {
    "**Level** up": "<strong>Level</> up",
    "1. Place\n# two": "1. Place # two",
    "[FIRING:2] disk_free_bytes at https://example.org": "[FIRING:2] disk_free_bytes at https://example.org",
    "<img src=x>": "<img src=x>",
  };
  for (const [source, want] of Object.entries(titles)) assert.equal(show(BotTitle({ source })), want);
});

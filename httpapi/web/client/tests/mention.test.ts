import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import "./browser";
import type { Span, SpanInput } from "../sdk/types";
import { plainText } from "../state/draft";
import { type DraftSpan, draftFrom, plainSpan, replaceRange, trimmed, withText } from "../state/draft-span";
import { sendMessage } from "../state/outbox";
import { mentionablesWith } from "../state/suggestion";
import { typedNames, withMentions } from "../state/typed-mention";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeSocket } from "./server";

const user = (username: string, displayName: string | null = null) => ({
  id: username,
  username,
  displayName,
  avatarUrl: null,
});
const users = [
  ...[user("ben"), user("fake", "ben"), user("jo1", "Jo"), user("jo2", "Jo Marie"), user("li", "李")],
  ...[user("sam1", "Sam"), user("sam2", "Sam"), user("a_b_")],
  ...[
    user("tanaka", "田中"),
    user("minsu", "민수"),
    user("sakura", "さくら"),
    user("mara"),
    user("wei", "张伟"),
    user("mara.lopez"),
  ],
];
const quay = { kind: "channel", id: "quay" } as const;
const known = mentionablesWith(quay, users);

/** Writes a mention as {text=target}. */
const show = (spans: readonly SpanInput[]) =>
  spans
    .map(({ type, text, ...to }) =>
      type === "PLAINTEXT"
        ? text
        : `{${text}=${to.userId ?? to.specialKind ?? to.communityId ?? to.aliasId ?? to.roleId}}`,
    )
    .join("");
const sent = (draft: readonly DraftSpan[]) => show(withMentions(draft, known));

test("typed names become mentions", () => {
  const rows: [typed: string, spans?: string][] = [
    ["@ben, @Ben! (@BEN) **@ben** _@ben_", "{@ben=ben}, {@Ben=ben}! ({@BEN=ben}) **{@ben=ben}** _{@ben=ben}_"],
    ["@Jo Marie and @jo and @Jo Maria", "{@Jo Marie=jo2} and {@jo=jo1} and {@Jo=jo1} Maria"],
    ["@everyone @Here @channel.", "{@everyone=channel} {@Here=here} {@channel=channel}."],
    ["@ben/@jo1 @a_b_ 你好@ben你好 @李。", "{@ben=ben}/{@jo1=jo1} {@a_b_=a_b_} 你好{@ben=ben}你好 {@李=li}。"],
    ["＠田中　お願いします", "{＠田中=tanaka}　お願いします"],
    ["@田中さん、明日は＠田中が（＠ｂｅｎ）", "{@田中=tanaka}さん、明日は{＠田中=tanaka}が（{＠ｂｅｎ=ben}）"],
    ["@さくらちゃん @田中様 请@李老师看", "{@さくら=sakura}ちゃん {@田中=tanaka}様 请{@李=li}老师看"],
    ["请@张伟看一下", "请{@张伟=wei}看一下"],
    ["@张伟明 销售@张伟公司.中国 张伟@ben.example"],
    ["@민수님이 @민수야!", "{@민수=minsu}님이 {@민수=minsu}야!"],
    ["@田中村 @さくらこ @민수진 @민수아빠 ＠ｂｅｎｎｙ ｍｅ＠ｂｅｎ"],
    ["@mara.lopez. @mara. @mara.other", "{@mara.lopez=mara.lopez}. {@mara=mara}. @mara.other"],
    ["@Sam @sam2", "@Sam {@sam2=sam2}"],
    ["@benny @ben-hur @ben_2 @ben@example.org me@ben @李明 @nobody"],
    ["https://example.org/@channel/videos https://example.org/?a=1&@here example.org/@channel @here/there"],
    ["`@here` ``@here ` `` \\@here [@here](https://example.org) ```\n@here```"],
    ["~~~\n@here\n~~~"],
  ];
  for (const [typed, spans = typed] of rows) assert.equal(sent([plainSpan(typed)]), spans);
});

test("only names outside code and links are looked up", () => {
  assert.deepEqual(typedNames([plainSpan("@Jo Marie `@a` https://example.org/?b&@c #d @ann-kathrin!")]), [
    { firstWord: "Jo", twoWords: "Jo Marie" },
    { firstWord: "ann", twoWords: "ann-kathrin" },
  ]);
});

const sam = (userId: string, text: string | null = "@Sam"): SpanInput => ({ type: "USER_MENTION", text, userId });
const foreign = [
  plainSpan("@ben @here\r\n"),
  sam("sam1"),
  sam("sam2"),
  plainSpan("and "),
  sam("sam2", null),
  plainSpan(" "),
];
const edited = draftFrom(foreign as Span[], () => "@Sam");

test("an edit changes only what the user changes", () => {
  const text = plainText(edited);
  const kept = "@ben @here\n{@Sam=sam1}{@Sam=sam2}and {@Sam=sam2}";
  assert.equal(sent(withText(edited, `${text}!`, text.length + 1)), `${kept} !`);
  assert.equal(sent(withText(edited, `@ben ${text}`, 5)), `{@ben=ben} ${kept} `);
  assert.equal(sent(withText(edited, text.replace("@Sam", ""), 11)), "@ben @here\n{@Sam=sam2}and {@Sam=sam2} ");
  assert.equal(sent(trimmed(withText(edited, ` ${text}`, 1))), kept);
});

test("a chosen mention ends when its name changes, or when it is put into code", () => {
  const draft = replaceRange([plainSpan("hi @Sam")], 3, 7, sam("sam2"));
  assert.equal(sent(draft), "hi {@Sam=sam2}");
  assert.equal(sent(withText(draft, "hi @Sam1", 8)), "hi {@Sam1=sam1}");
  assert.equal(sent(withText(draft, "hi @Sa", 6)), "hi @Sa");
  assert.equal(sent(withText(withText(draft, "hi @Sam`", 8), "`hi @Sam`", 1)), "`hi @Sam`");
});

test("a draft always has the text of its text box", async () => {
  const texts = fc.array(fc.constantFrom("@Sam", "@ben", " ", "a", "`", "\n")).map((pieces) => pieces.join(""));
  await fc.assert(
    fc.property(fc.array(fc.tuple(texts, fc.nat(30))), (changes) => {
      let draft = edited;
      for (const [text, cursor] of changes) {
        draft = withText(draft, text, cursor);
        assert.equal(plainText(withMentions(draft, known)), text);
        assert.equal(plainText(trimmed(draft)).replace(/^ {2,}/, ""), text.trim());
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test("names are looked up before a message is sent, also among many similar ones", async () => {
  const crowd = Array.from({ length: 100 }, (_, i) => ({ user: user(`ajo${i}`) }));
  const members: Record<string, object[]> = { jo: crowd, "jo marie": [{ user: users[3] }], ben: [{ user: users[0] }] };
  const answers: Record<string, (request: Record<string, unknown>) => unknown> = {
    "start.get": () => ({
      user: { id: "bea" },
      communities: [{ id: "harbor", channels: [{ id: "quay", communityId: "harbor", name: "quay" }] }],
    }),
    "alias.list": () => [{ id: "crew", name: "crew" }],
    "role.summaries": () => [{ id: "pilots", name: "Harbor pilots", mentionable: true }],
    "member.search": ({ query }) => members[query as string] ?? [],
    "user.byName": () => user("jo"),
    "member.get": () => ({}),
  };
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  const request = new Promise<Record<string, unknown>>((resolve) => {
    socket.send = (frame) => {
      const { id, op, d } = JSON.parse(frame);
      if (op === "message.send") resolve(d);
      const ok = op === "message.send" ? {} : answers[op]?.(d);
      if (ok) queueMicrotask(() => socket.receive({ id, ok }));
    };
  });
  sendMessage(quay, [plainSpan("＠Ben @Jo Marie @jo, @crew @Harbor pilots in ＃Quay")]);
  socket.receive({ ev: "ready", d: { session: "s", user: { id: "bea" } } });
  const { spans } = await request;
  assert.equal(
    show(spans as SpanInput[]),
    "{@Ben=ben} {@Jo Marie=jo2} {@jo=jo}, {@crew=crew} {@Harbor pilots=pilots} in {#Quay=quay}",
  );
});

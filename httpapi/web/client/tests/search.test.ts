import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { type Conditions, combine } from "../find/combine";
import { findNamed, openFilter, parseSearch, periodOf, type TypedSearch } from "../find/typed-filters";

test("typed filters are separated from the words", () => {
  const cases: [typed: string, words: string, values: TypedSearch["values"]][] = [
    ["kettle", "kettle", []],
    ["from:« Jo Marie » «old kettle»", '"old kettle"', [["from", "Jo Marie"]]],
    ["from:bea", "", [["from", "bea"]]],
    [
      "old From:@bea kettle in:#general",
      "old kettle",
      [
        ["from", "bea"],
        ["in", "general"],
      ],
    ],
    [
      'from:"Jo Marie" has:image',
      "",
      [
        ["from", "Jo Marie"],
        ["has", "image"],
      ],
    ],
    ["from:„Jo Marie“ tea", "tea", [["from", "Jo Marie"]]],
    ['from:"Jo Ma', "", [["from", "Jo Ma"]]],
    [
      "before:2024-03 after:2023 after:2022",
      "",
      [
        ["before", "2024-03"],
        ["after", "2023"],
        ["after", "2022"],
      ],
    ],
    [
      "from: bea from:  @jo tea",
      "tea",
      [
        ["from", "bea"],
        ["from", "jo"],
      ],
    ],
    [
      "from: has:link during:2024",
      "",
      [
        ["has", "link"],
        ["during", "2024"],
      ],
    ],
    ["-has:link", "", [["has", "link", true]]],
    ["kettle from:", "kettle", []],
    ['"sent from:home" tea', '"sent from:home" tea', []],
    ["login:failed https://example.org/in:x", "login:failed https://example.org/in:x", []],
  ];
  for (const [typed, words, values] of cases) assert.deepEqual(parseSearch(typed), { words, values }, typed);
});

test("a typed date is a period in the user's time zone", () => {
  const now = new Date(2024, 2, 1, 9, 30);
  const cases: [typed: string, start?: Date, end?: Date][] = [
    ["2024-03-31", new Date(2024, 2, 31), new Date(2024, 3, 1)],
    ["31.3.2024", new Date(2024, 2, 31), new Date(2024, 3, 1)],
    ["2023-12", new Date(2023, 11, 1), new Date(2024, 0, 1)],
    ["2023", new Date(2023, 0, 1), new Date(2024, 0, 1)],
    ["Yesterday", new Date(2024, 1, 29), new Date(2024, 2, 1)],
    ["٢٠٢٣", new Date(2023, 0, 1), new Date(2024, 0, 1)],
    ["2023-02-29"],
    ["2023-13"],
    ["2023-0"],
    ["202"],
    ["constructor"],
  ];
  for (const [typed, start, end] of cases) assert.deepEqual(periodOf(typed, now), start && { start, end }, typed);
});

test("a typed name means one candidate or none", () => {
  const users = [
    ["marie", "Jo"],
    ["jo", "Joachim"],
    ["zoe", "Zoë Bell"],
  ];
  const cases: [typed: string, username?: string][] = [
    ["Jo", "jo"],
    ["joa", "jo"],
    ["ZOE BELL", "zoe"],
    ["j"],
    ["bell", "zoe"],
  ];
  for (const [typed, username] of cases) assert.equal(findNamed(typed, users, (names) => names)?.[0], username, typed);
});

test("a channel is found without its decoration", () => {
  const channels = ["🤣┃memes", "old-memes", "memes-2", "『𝐫𝐮𝐥𝐞𝐬』", "📢丨news"];
  for (const [typed, name] of Object.entries({ memes: 0, "🤣": 0, old: 1, rules: 3, new: 4, mem: -1 }))
    assert.equal(
      findNamed(typed, channels, (one) => [one]),
      channels[name],
      typed,
    );
});

test("a suggestion completes the filter at the end", () => {
  const cases = {
    "tea from:": 'tea from:"Jo M" ',
    "-has:": '-has:"Jo M" ',
    "in: j": 'in:"Jo M" ',
    "from: ": 'from:"Jo M" ',
    "from:jo ": undefined,
    '"a from:b"': undefined,
  };
  for (const [typed, completed] of Object.entries(cases))
    assert.equal(openFilter(typed)?.completed("Jo M"), completed, typed);
});

test("a minus sign excludes a word or phrase", () => {
  assert.deepEqual(parseSearch('-lemon kiwi -"a,b in:c"'), { words: "kiwi", values: [], exclude: "lemon,a b in:c" });
  for (const words of ["e-mail", "a - b", "-5", "->", "-_-", "a -:)", "--force", '"rm -rf"'])
    assert.deepEqual(parseSearch(words), { words, values: [] });
});

test("filters of one kind are combined or refused, never dropped", () => {
  const cases: [Conditions, Conditions, Conditions?][] = [
    [{ channelIds: "a" }, { channelIds: "b" }, { channelIds: "a,b" }],
    [{ after: "2023" }, { after: "2022" }, { after: "2023" }],
    [{ before: "2022" }, { before: "2023" }, { before: "2022" }],
    [{ fileType: "IMAGE" }, { fileType: undefined }, { fileType: "IMAGE" }],
    [{ before: "2022" }, { after: "2023" }],
    [{ authorIds: "0,1,2,3,4,5,6,7,8,9" }, { authorIds: "a" }],
    [{ mentions: "a" }, { mentions: "b" }],
    [{ pinned: "true" }, { pinned: "false" }],
  ];
  for (const [old, added, all] of cases) assert.deepEqual(combine(old, added), all);
});

test("every word, exclusion and filter is kept, in any order", async () => {
  const word = fc.constantFrom("lemon", "2024", "3d", "é", "東京", "🔥", "e-mail", "in");
  const property = fc.property(fc.array(fc.tuple(fc.constantFrom("", "-", "in:"), word)), (parts) => {
    const after = (prefix: string) => parts.filter((part) => part[0] === prefix).map((part) => part[1]);
    const { words, values, exclude = "" } = parseSearch(`kiwi ${parts.map((part) => part.join("")).join(" ")}`);
    assert.equal(words, ["kiwi", ...after("")].join(" "));
    assert.equal(exclude, after("-").join());
    assert.deepEqual(
      values,
      after("in:").map((value) => ["in", value]),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

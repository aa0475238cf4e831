import { loadCode } from "../parts/code";
import { loadable } from "../state/loader";

/** The emoji by name, from the same file as on the server. It loads when the first message needs it. */
export const emojiByName = loadable<ReadonlyMap<string, string>>({
  subject: "emoji",
  async load() {
    const file = await loadCode(() => import("emoji-names"));
    const lines = file.default.split("\n").map((line) => line.split(" "));
    return new Map(lines.flatMap(([emoji = "", ...names]) => names.map((name) => [name, emoji])));
  },
});

/** The emoji with a name, or the name as it was typed. */
export const emojiText = (name = "") => emojiByName.value?.get(name) ?? `:${name}:`;

/** What differs between languages besides the texts. */
export const language = {
  /** Discord's names for the variants of the language, by which bots translate their commands. The first is the default. */
  botLocales: ["en-US", "en-GB"] as [string, ...string[]],
  /** Loads the names and search words of all emoji. */
  loadEmoji: (): Promise<{ default: unknown }> => import("emojibase-data/en/compact.json"),
};

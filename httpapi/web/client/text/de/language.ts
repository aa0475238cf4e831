import type { Texts } from "..";

export const language: Texts["language"] = {
  botLocales: ["de"],
  loadEmoji: () => import("emojibase-data/de/compact.json"),
};

import type { Texts } from "..";

export const language: Texts["language"] = {
  ofServer: "de",
  botLocales: ["de"],
  loadEmoji: () => import("emojibase-data/de/compact.json"),
};

import type { Texts } from "..";

export const people: Texts["people"] = {
  nobodyElse: "Nur du",
  otherUserDeleted: "Dieses Konto wurde gelöscht. Neue Nachrichten liest niemand außer dir.",
  andMore: (names, n) => `${names} und ${n} mehr`,
  youBlocked: (name) => `Du hast ${name} blockiert.`,
  blockedMessages: (n) =>
    n === 1 ? "1 Nachricht von jemandem, den du blockiert hast" : `${n} Nachrichten von blockierten Leuten`,
  show: "Zeigen",
};

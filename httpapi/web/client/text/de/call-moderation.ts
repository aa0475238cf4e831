import type { callModeration as english } from "../en/call-moderation";

export const callModeration: typeof english = {
  deafen: "Ton sperren",
  undeafen: "Ton freigeben",
  moveTo: "Verschieben nach",
  disconnect: "Verbindung trennen",
  moved: (name) => `Die Moderation hat dich nach ${name} verschoben.`,
  anotherChannel: "nebenan",
  disconnected: "Die Moderation hat dich vom Anruf getrennt.",
  youAreMuted: "Die Moderation hat dich stummgeschaltet.",
  youAreDeafened: "Die Moderation hat deinen Ton gesperrt. Du hörst und siehst die anderen nicht.",
  inAudience: "Du bist im Publikum.",
  handIsUp: "Deine Hand ist gehoben.",
  youAreInvited: "Du bist zum Sprechen eingeladen.",
  raiseHand: "Hand heben",
  lowerHand: "Hand senken",
  lowerHandOf: (name) => `Hand von ${name} senken`,
  hands: "Gehobene Hände",
  raisedHand: (name) => `${name} hebt die Hand.`,
  invite: "Das Wort geben",
  toAudience: "Ins Publikum verschieben",
  stepDown: "Zurück ins Publikum",
};

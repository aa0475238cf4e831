import type { Texts } from "..";

export const joining: Texts["joining"] = {
  nickname: "Spitzname",
  nicknameOf: (name) => `Spitzname von ${name}`,
  nicknameHint: (community) => `Gilt nur in ${community}. Ist das Feld leer, erscheint der Anzeigename.`,

  welcome: (community) => `Willkommen bei ${community}`,
  rules: "Regeln",
  acceptLead: "Lies und akzeptiere die Regeln, um mitzumachen.",
  accept: "Regeln akzeptieren",
  later: "Nicht jetzt",
  done: "Fertig",
  pendingNote: "Akzeptiere die Regeln dieser Community, um Nachrichten zu senden.",
  readRules: "Regeln lesen",

  rulesHint:
    "Neue Mitglieder können nur lesen, bis sie diese Regeln akzeptieren. Für bisherige Mitglieder ändert sich nichts. " +
    "Ist das Feld leer, muss niemand etwas akzeptieren. Du kannst Markdown verwenden.",
  joinChannel: "Neue Mitglieder ankündigen in",
  joinChannelHint: "Ankündigungen benachrichtigen niemanden.",
  noChannel: "Kein Kanal",
  pending: "Ausstehend",
  approve: "Freischalten",
  approveMember: (name) => `${name} freischalten`,
};

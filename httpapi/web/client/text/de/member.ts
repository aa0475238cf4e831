import type { Texts } from "..";

export const member: Texts["member"] = {
  changeNickname: "Spitznamen ändern",
  changeRoles: "Rollen ändern",

  findMember: "Mitglied suchen",
  nobodyFound: "Niemand hier heißt so.",
  add: (name) => `${name} hinzufügen`,
  showMore: "Mehr zeigen",
  firstOnly: (n) =>
    `Nur die ersten ${n} sind zu sehen. Lass dir mehr zeigen, um auch die übrigen zu durchsuchen und auszuwählen.`,
  since: (at) => `Hier seit ${at}`,
  member: "Mitglied",
  noMember: "Kein Mitglied",
  actionsFor: (name) => `Aktionen für ${name}`,
  groupsLead: "Wer @ und den Namen einer Gruppe schreibt, benachrichtigt alle darin.",
  newGroup: "Neue Gruppe",
  groupName: "Name der Gruppe",
  groupHint: "Buchstaben ohne Umlaute, Ziffern, _ und -, bis zu 50.",
  noGroups: "Es gibt noch keine Gruppe.",
  memberCount: (n) => (n === 1 ? "1 Mitglied" : `${n} Mitglieder`),
  addToGroup: "Jemanden hinzufügen",
  deleteGroup: "Gruppe löschen",
  deleteGroupNote: "Damit lässt sich niemand mehr erwähnen. Die Mitglieder bleiben in der Community.",
};

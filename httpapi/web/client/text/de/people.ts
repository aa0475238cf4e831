import type { Texts } from "..";

export const people: Texts["people"] = {
  nobodyElse: "Nur du",
  otherUserDeleted: "Dieses Konto wurde gelöscht. Neue Nachrichten liest niemand außer dir.",
  moreNames: (count) => `${count} mehr`,
  youBlocked: (name) => `Du hast ${name} blockiert.`,
  blockedMessages: (n) =>
    n === 1 ? "1 Nachricht von jemandem, den du blockiert hast" : `${n} Nachrichten von blockierten Leuten`,
  show: "Zeigen",

  // Direct messages
  messages: "Nachrichten",
  newMessage: "Neue Nachricht",
  findConversation: "Person oder Gruppe finden",
  friends: "Freunde",
  requests: (n) => (n === 1 ? "1 Freundschaftsanfrage" : `${n} Freundschaftsanfragen`),
  waiting: "Wartet auf dich",
  earlier: "Früher",
  you: (message) => `Du: ${message}`,
  from: (name, message) => `${name}: ${message}`,
  file: "Eine Datei",
  noMessages: "Noch keine Nachrichten",
  unread: (n) => `${n} neu`,
  noConversationsText: "Schreib jemandem: Es bleibt unter euch.",
  nothingFound: (query) => `Keine Unterhaltung mit „${query}“.`,
  writeToSomebody: "Leute suchen",

  // Finding people
  to: "An",
  findPeople: "Name",
  foundPeople: "Leute",
  nobodyFound: (query) => `Hier heißt niemand „${query}“.`,
  remove: (name) => `${name} entfernen`,
  groupName: "Name der Gruppe",
  groupNameHint: "Freiwillig. Ohne ihn heißt sie nach den Leuten darin.",
  write: "Schreiben",
  writeTo: (name) => `Schreiben: ${name}`,
  viewProfile: "Profil zeigen",
  beginGroup: "Gruppe beginnen",
  tooMany: (n) => `Eine Gruppe hat höchstens ${n} Leute.`,

  // Groups
  people: "Leute",
  addPeople: "Leute hinzufügen",
  add: "Hinzufügen",

  // Profile
  hereSince: "Hier seit",
  roles: "Rollen",
  more: "Mehr",
  thisIsYou: "Profil bearbeiten",
  addFriend: "Freundschaft anfragen",
  acceptFriend: "Anfrage annehmen",
  cancelRequest: "Anfrage zurückziehen",
  removeFriend: "Freundschaft beenden",
  areFriends: "Ihr seid befreundet",
  requestSent: (name) => `Jetzt muss ${name} nur noch annehmen.`,
  block: "Blockieren",
  unblock: "Nicht mehr blockieren",
  report: "Person melden",
  blockTitle: (name) => `${name} blockieren?`,
  blockText:
    "Ihr könnt euch nicht mehr direkt schreiben, und eine Freundschaft endet. Was die Person in Kanälen schreibt, wird für dich eingeklappt.",
  blockNow: "Blockieren",

  // Authors of imported messages
  placeholder: "Hat noch kein Konto",

  // Friends
  addByName: "Freund hinzufügen",
  sendRequest: "Anfrage senden",
  youAre: (name) => `Andere finden dich als ${name}.`,
  ask: "Anfragen",
  noSuchName: (name) => `Niemand heißt genau „${name}“. Frag nach dem genauen Namen.`,
  noRequests: (name) => `Du kannst ${name} keine Freundschaftsanfrage senden.`,
  thatIsYou: "Das bist du selbst.",
  wantToBeFriends: "Möchten befreundet sein",
  accept: "Annehmen",
  decline: "Nicht jetzt",
  asked: "Warten auf Antwort",
  takeBack: "Zurückziehen",
  hereNow: "Gerade da",
  notHere: "Nicht da",
  blocked: "Blockiert",
  noFriends: "Noch keine Freunde hier",
  noFriendsText: "Frag jemanden nach dem Namen, oder klick in einer Unterhaltung auf einen Namen.",
  seen: (timeAgo) => `Zuletzt ${timeAgo}`,

  // Members
  members: "Mitglieder",
  findMember: "Mitglied finden",
  noMember: (query) => `Kein Mitglied heißt „${query}“.`,

  editGroup: "Name und Bild",
  leaveGroup: "Gruppe verlassen",
  leaveGroupNote:
    "Du kannst hier erst wieder mitlesen, wenn dich jemand hinzufügt. Was du geschrieben hast, bleibt stehen.",
  leaveNow: "Verlassen",
  stranger: (name, username) => `Du bist nicht mit ${name} (@${username}) befreundet.`,
  sharedCommunities: (communities) => `Ihr seid beide in ${communities}.`,
  noSharedCommunity: "Ihr habt keine gemeinsame Community.",
  mutualFriends: (names) => `Gemeinsame Freunde: ${names}.`,
  reportStranger: "Melden",
  findInCommunity: "In Community suchen",
};

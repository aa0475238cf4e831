import type { Texts } from "..";

export const invite: Texts["invite"] = {
  invite: "Leute einladen",

  inviteTo: (name) => `Leute zu ${name} einladen`,
  link: "Link",
  scan: "Halte ein Handy davor",
  qr: "QR-Code mit dem Einladungslink",
  worksFor: "Gilt für",
  people: (n) => (n === 0 ? "Alle" : n === 1 ? "1 Person" : `${n} Personen`),
  validFor: "Gültig",
  days: (n) => (n === 0 ? "Unbegrenzt" : n === 1 ? "1 Tag" : `${n} Tage`),
  validUntil: (at) => `Gültig bis ${at}`,
  validAlways: "Gültig, bis du sie löschst",
  allInvites: "Alle Einladungen",
  invitesLead: "Links, die du gemacht hast. Ein gelöschter gilt sofort nicht mehr.",
  allInvitesLead: "Alle Einladungslinks zu dieser Community. Ein gelöschter gilt sofort nicht mehr.",
  findInvite: "Nach Code oder Person suchen",
  noInviteFound: "Keine Einladungen gefunden.",
  deleteInviteTitle: (code) => `Einladung ${code} löschen?`,
  deleteInviteNote: "Niemand kann dieser Community mehr damit beitreten. Wer sie schon genutzt hat, bleibt.",
  inviteCreator: (name) => `Erstellt von ${name}`,
  accountsOnly: "Er ist für Leute, die schon ein Konto auf diesem Server haben.",
  noInvites: "Du hast noch niemanden eingeladen.",
  uses: (n, most) => (most ? `${n} von ${most} benutzt` : n === 0 ? "Noch nicht benutzt" : `${n} Mal benutzt`),
  invalid: "Nicht mehr gültig",
  copyInvite: (code) => `Link von ${code} kopieren`,
};

import type { Texts } from "..";
import { number } from "../format";

export const publication: Texts["publication"] = {
  note: "Alle im Web können diesen Kanal lesen.",
  privacyLink: "Namen oder Nachrichten verbergen",
  openPage: "Öffentliche Seite öffnen",
  pausedNote: "Dieser Kanal steht im Web, sobald jede Rolle ihn lesen kann.",
  allow: "Veröffentlichen im Web erlauben",
  allowHint: "Community-Admins können Foren und Ankündigungskanäle für alle lesbar machen, auch für Suchmaschinen.",
  contact: "Kontakt bei Missbrauch",
  contactHint: "Eine E-Mail-Adresse oder ein Link. Steht auf jeder öffentlichen Seite.",
  publish: "Im Web veröffentlichen",
  publishHint:
    "Alle können neue Nachrichten ohne Konto lesen, auch Suchmaschinen. Nur für Foren und Ankündigungskanäle, die jede Rolle lesen kann.",
  paused: "Die Seiten sind offline, solange dieser Kanal privat oder vor einer Rolle verborgen ist.",
  notAllowed: "Das Veröffentlichen ist in den Servereinstellungen ausgeschaltet.",
  address: "Öffentlicher Link",
  invites: "Besucher beitreten lassen",
  invitesHint:
    "Zeigt „Beitreten und antworten“ mit einer unbefristeten Einladung in deinem Namen. Wurde sie gelöscht, schalte dies aus und wieder ein.",
  earlier: "Frühere Nachrichten einschließen",
  earlierHint: "Importierte Nachrichten bleiben verborgen, bis ihre Verfasser zustimmen.",
  earlierTitle: "Frühere Nachrichten veröffentlichen?",
  earlierNote:
    "Ihre Verfasser wussten nicht, dass sie öffentlich werden. Sag es ihnen vorher. Nachrichten aus Zeiten, in denen der Kanal nachweislich privat war, bleiben verborgen. Suchmaschinen und Archive können Kopien behalten.",
  earlierButton: "Nachrichten veröffentlichen",
  bots: "Bots und Webhooks einschließen",
  botsHint: "Lass das aus, wenn einer davon Nachrichten aus einem anderen Chat überträgt.",
  guidelines: "Richtlinien zeigen",
  publicPosts: (published, count) =>
    count === 1
      ? `${published} von ${number(count)} Beitrag veröffentlicht.`
      : `${published} von ${number(count)} Beiträgen veröffentlicht.`,
  earlierPosts: (count) => `${count} ${count === 1 ? "braucht" : "brauchen"} „Frühere Nachrichten einschließen“.`,
  awaitingArrival: (count) => `${count} ${count === 1 ? "wartet" : "warten"} auf den Umzug des Verfassers.`,
  awaitingConsent: (count) =>
    `${count} ${count === 1 ? "wartet" : "warten"} auf Zustimmung. Verfasser werden gefragt, wenn sie diese Community öffnen.`,
  visitorsPerDay: "Beitritte von Besuchern pro Tag",
  visitorsPerDayHint:
    "Neue Konten über die öffentlichen Seiten je Community-Admin, insgesamt zehnmal so viele. Gilt nicht, wenn jemand auf den Server einladen darf.",
  visitorsToday: (accounts, limit) =>
    `Neue Konten in den letzten 24 Stunden: ${accounts} von ${limit}. Das Limit steht in den Servereinstellungen.`,
  noVisitorLimit: "Diese Einladung hat kein Tageslimit.",
  admitsNoOne: "Sie kann gerade keine Konten anlegen. Die Seiten zeigen daher „Anmelden und antworten“.",
  consentTitle: "Deine importierten Nachrichten veröffentlichen?",
  consentNote: (channels) =>
    `Alle im Web können ${channels} lesen. Was du vor dem Umzug geschrieben hast, bleibt ohne deine Zustimmung verborgen. Deine Wahl gilt für alle veröffentlichten Kanäle.`,
  consentRefuse: "Verborgen lassen",
  consentSaved: "Gespeichert. Du kannst das unter Einstellungen → Privatsphäre ändern.",
  language: "Sprache der Seiten",
  stopTitle: "Veröffentlichung beenden?",
  stopNote:
    "Die Seiten und die Einladung funktionieren dann nicht mehr. Veröffentlichst du den Kanal erneut, kehren dieselben Seiten zurück.",
  stopButton: "Veröffentlichung beenden",
  offlineTitle: "Öffentliche Seiten offline nehmen?",
  offlineNote: (channels) => `Die öffentlichen Seiten von ${channels} gehen offline.`,
  serverOfflineNote: "Die öffentlichen Seiten aller Communitys gehen offline, bis du dies wieder einschaltest.",
  communityOfflineNote: "Falls sie öffentliche Seiten hat, gehen diese offline.",
  excludeNote: "Nachrichten, die diese Option einschließt, und die mit ihnen begonnenen Beiträge gehen offline.",
  offlineButton: "Seiten offline nehmen",
  publicAs: "In Kanälen, die im Web stehen",
  publicAsHint:
    "Gilt auch für schon gesendete Nachrichten. Mitglieder sehen deinen Namen und deine Nachrichten weiterhin.",
  named: "Meinen Namen zeigen",
  anonymous: "Meinen Namen verbergen",
  hidden: "Meine Nachrichten verbergen",
  imported: "Meine importierten Nachrichten veröffentlichen",
  importedHint: "Diese Kanäle dürfen dann zeigen, was du vor dem Umzug der Community geschrieben hast.",
};

import type { Texts } from "..";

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

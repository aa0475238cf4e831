import type { Texts } from "..";

export const connectionTest: Texts["connectionTest"] = {
  joinFailed: "Beitritt zum Anruf fehlgeschlagen",
  needsHttps:
    "Anrufe brauchen HTTPS. Öffne diesen Server über eine https://-Adresse oder bitte den Admin, eine einzurichten.",
  voiceOff: "Anrufe sind auf diesem Server ausgeschaltet. Bitte einen Server-Admin, sie einzuschalten.",
  noPermission: "Du darfst diesem Anruf nicht beitreten. Bitte die Moderation um Zugang.",
  problems: {
    noWebRTC:
      "Anrufe brauchen WebRTC, das in diesem Browser ausgeschaltet ist. Prüfe deine Datenschutzeinstellungen und Erweiterungen oder nimm einen anderen Browser.",
    mediaServerDown:
      "Der Medienserver, der die Anrufe überträgt, antwortet nicht. Versuch es in einer Minute noch einmal und sag sonst einem Server-Admin Bescheid.",
    webSocketBlocked: (host) =>
      `Ein Proxy oder eine Firewall blockiert die WebSocket-Verbindung des Anrufs zu ${host}. Probiere ein anderes Netzwerk oder sag einem Server-Admin Bescheid.`,
    refused:
      "Der Medienserver hat deine Verbindung abgelehnt. Versuch es noch einmal und sag sonst einem Server-Admin Bescheid.",
    unreachable: (host) =>
      `Der Medienserver unter ${host} ist nicht erreichbar. Prüfe deine Internetverbindung oder sag einem Server-Admin Bescheid.`,
    mediaBlocked:
      "Ton und Bild kommen nicht durch, vermutlich wegen einer Firewall oder eines VPNs. Probiere ein anderes Netzwerk oder schick das Ergebnis des Verbindungstests an einen Server-Admin.",
    wrongAddress: (host) =>
      `Die Adresse dieses Servers für Anrufe, ${host}, scheint falsch oder veraltet zu sein. Versuch es in ein paar Minuten noch einmal und sag sonst einem Server-Admin Bescheid.`,
    loopbackAddress: (host) =>
      `Die Adresse dieses Servers für Anrufe, ${host}, funktioniert nur auf seinem eigenen Rechner. Schick das Ergebnis des Verbindungstests an einen Server-Admin.`,
    privateAddress: (host) =>
      `Ton und Bild erreichen ${host} nicht. Diese Adresse funktioniert nur im lokalen Netzwerk des Servers. Tritt von dort bei oder schick das Ergebnis des Verbindungstests an einen Server-Admin.`,
  },
  addressWarning: "Anrufe aus dem Internet kommen vielleicht nicht zustande",
  addressHints: {
    UNRESOLVED: (host) =>
      `Der Server kann ${host} nicht auflösen. Prüfe --media-address und die DNS-Einstellungen des Servers.`,
    PRIVATE: (address) =>
      `Anrufe verwenden die private Adresse ${address}. Setze --media-address auf einen Namen, den der Server zu seiner öffentlichen Adresse auflöst. Wenn alle aus deinem lokalen Netzwerk oder VPN beitreten, ignoriere diese Warnung.`,
    MISMATCH: (address, urlAddress) =>
      `Anrufe verwenden ${address}, aber die öffentliche URL des Servers führt zu ${urlAddress}. Wenn sich deine Adresse ändert, setze --media-address auf einen DynDNS-Namen. Wenn die URL zu einem CDN oder Proxy führt, ignoriere diese Warnung.`,
  },
  ignoreWarning: "Warnung ignorieren",
  stalled: "Dein Anruf hat Verbindungsprobleme",
  stalledMedia: "Der Medienserver ist nicht erreichbar. Sobald er wieder da ist, wirst du automatisch verbunden.",
  stalledOffline:
    "Der Server ist nicht erreichbar. Prüfe deine Internetverbindung. Du wirst automatisch wieder verbunden.",
  mayBeHeard: "Du bist nicht stummgeschaltet. Die anderen im Anruf hören dich vielleicht noch.",
  isMuted: "Dein Mikrofon ist stummgeschaltet.",
  mayBeSeen: "Deine Kamera oder dein Bildschirm wird vielleicht noch übertragen.",
  leave: "Anruf verlassen",

  test: "Verbindungstest",
  reportTitle: (server: string) => `Verbindungstest: ${server}`,
  testNote: "Prüft, ob Anrufe aus diesem Netzwerk möglich sind. Dein Mikrofon wird nicht verwendet.",
  operatorNote: "Teste von außerhalb des Server-Netzwerks, um zu sehen, was bei anderen ankommt.",
  runTest: "Verbindung testen",
  testing: "Test läuft…",
  testingNote: "Das kann etwa 20 Sekunden dauern.",
  notStarted: "Der Test konnte nicht starten",
  copy: "Ergebnis kopieren",
  node: "Knoten",
  nodeOf: (position, total) => `Knoten ${position} von ${total}`,
  callsWork: "Anrufe funktionieren aus diesem Netzwerk.",
  callsFail: "Aus diesem Netzwerk kommen keine Anrufe zustande.",
  fallbackWorks: "Anrufe funktionieren aus diesem Netzwerk, können aber stocken, weil UDP nicht durchkommt.",
  signaling: "Signalisierung",
  api: "LiveKit-API",
  paths: { udp: "UDP", tcp: "TCP", turn: "TURN über TLS" },
  statuses: {
    works: (check: string) => `${check}: funktioniert`,
    failed: (check: string) => `${check}: fehlgeschlagen`,
    off: (check: string) => `${check}: nicht eingerichtet`,
    untested: (check: string) => `${check}: nicht getestet`,
  },
  remedies: {
    voiceOff: "Anrufe sind ausgeschaltet. Starte den Server mit --voice on oder setze --livekit-url.",
    https: "Setze --domain für das eingebaute HTTPS oder verwende einen Reverse Proxy mit Zertifikat.",
    api: "Dieser Server kann die Anrufe auf LiveKit nicht verwalten. Prüfe --livekit-internal-url, --livekit-api-key und --livekit-api-secret.",
    webSocket: "Lass deinen Reverse Proxy WebSocket-Upgrades für alle Pfade weiterleiten, auch für /rtc.",
    openPort: (protocol, port) =>
      `Gib den ${protocol}-Port ${port} in der Firewall des Servers frei und leite ihn in Routern und Containern dazwischen weiter.`,
    turn: (host) => `Das Zertifikat muss für ${host} gelten, und es darf kein HTTP-Proxy oder CDN dazwischen sein.`,
  },
  builtIn: {
    name: "Eingebauter Medienserver",
    checkAddress: (host) => `Wenn Browser den Server nicht unter ${host} erreichen, korrigiere --media-address.`,
    localAddress: (host) =>
      `${host} ist aus dem Internet nicht erreichbar. Setze --media-address auf die öffentliche IP-Adresse des Servers.`,
    down: "Suche im Log dieses Knotens nach „LiveKit“. Im Cluster müssen die anderen Knoten den dort genannten Port für die Signalisierung erreichen.",
    signaling: "Lass deinen Reverse Proxy alle Pfade weiterleiten, auch /rtc, und prüfe --public-url.",
    enable: {
      udp: "Prüfe --media-address und --media-udp-port.",
      tcp: "Setze --media-tcp-port auf einen freien Port, damit Anrufe auch ohne UDP funktionieren.",
      turn: "Verwende das eingebaute HTTPS (--domain) und --media-turn on für Netzwerke, die nur HTTPS erlauben.",
    },
  },
  external: {
    name: "Externer LiveKit-Server",
    checkAddress: (host) => `Wenn Browser den Server nicht unter ${host} erreichen, korrigiere rtc.node_ip in LiveKit.`,
    localAddress: (host) =>
      `${host} ist aus dem Internet nicht erreichbar. Setze rtc.node_ip in LiveKit auf die öffentliche IP-Adresse des Servers.`,
    down: "Prüfe, ob LiveKit hinter seinem Proxy läuft.",
    signaling:
      "Prüfe, ob LiveKit läuft, ob --livekit-url seine öffentliche wss://-Adresse ist und ob --livekit-api-key und --livekit-api-secret stimmen.",
    enable: {
      udp: "Setze rtc.udp_port in der Konfiguration von LiveKit.",
      tcp: "Setze rtc.tcp_port in der Konfiguration von LiveKit, damit Anrufe auch ohne UDP funktionieren.",
      turn: "Setze turn.enabled und turn.tls_port in der Konfiguration von LiveKit für Netzwerke, die nur HTTPS erlauben.",
    },
  },
};

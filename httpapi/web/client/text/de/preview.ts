import type { Texts } from "..";

export const preview: Texts["preview"] = {
  remove: "Vorschau entfernen",
  removeTitle: "Vorschau entfernen?",
  removeText: "Die Vorschau wird für alle entfernt. Der Link bleibt in der Nachricht.",
  image: (host) => `Bild von ${host}`,

  sendGif: "GIF senden",
  searchGifs: "GIFs durchsuchen",
  searchProvider: (provider) => `${provider} durchsuchen`,
  gif: "GIF",
  noGifs: "Keine GIFs gefunden",
  moreGifs: "Mehr anzeigen",
};

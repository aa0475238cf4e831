import type { Texts } from "..";

export const call: Texts["call"] = {
  join: (channel) => `${channel} beitreten`,
  open: "Anruf öffnen",
  openChat: (channel) => `Chat in ${channel} öffnen`,
  started: "Anruf gestartet",
  peopleIn: (channel) => `In ${channel}`,
  mute: "Stummschalten",
  unmute: "Stummschaltung aufheben",
  muteKeys: "Strg+Umschalt+M",
  deafen: "Ton aus",
  undeafen: "Ton an",
  deafenKeys: "Strg+Umschalt+D",
  silenced: "Die Moderation hat dich stummgeschaltet. Zuhören geht weiter.",
  isSilenced: "Von der Moderation stummgeschaltet",
  isMuted: "Stumm",
  isDeafened: "Hört nichts",
  sharesScreen: "Teilt den Bildschirm",
  call: "Anrufen",
  callWithCamera: "Mit Kamera anrufen",
  joinCall: (n) => (n === 1 ? "Am Anruf teilnehmen, 1 Person ist da" : `Am Anruf teilnehmen, ${n} sind da`),
  clips: "Clips",
};

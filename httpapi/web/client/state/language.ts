import { signal } from "@preact/signals";
import { language, languageKey } from "../text";
import { command } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { onInitialData } from "./initial-data";

/** The language of the user's emails and push notifications. */
export const accountLanguage = signal(language);

export async function setAccountLanguage(tag: string, onlyIfUnset = false) {
  accountLanguage.value = (await command("language.set", { language: tag, onlyIfUnset })).language;
}

const unsentKey = "language-unsent";
let hasUnsentChoice = !!recall(unsentKey);

/** Chooses the language of this browser and the account, from the next page load on. "" is the browser's default. */
export function chooseLanguage(tag: string) {
  remember(languageKey, tag || undefined);
  remember(unsentKey, "1");
}

async function sendLanguage() {
  await setAccountLanguage(recall(languageKey) ?? language, !hasUnsentChoice);
  if (hasUnsentChoice) remember(unsentKey, undefined);
  hasUnsentChoice = false;
}

onInitialData((data) => {
  if (data.language) accountLanguage.value = data.language;
  if (hasUnsentChoice || !data.language) sendLanguage().catch(() => undefined); // the next start tries again
});

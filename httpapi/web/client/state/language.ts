import { signal } from "@preact/signals";
import { language, languageKey } from "../text";
import { command } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { onInitialData } from "./initial-data";
import { me } from "./me";

/** The language of the user's emails and push notifications. */
export const accountLanguage = signal(language);

export async function setAccountLanguage(tag: string, onlyIfUnset = false) {
  accountLanguage.value = (await command("language.set", { language: tag, onlyIfUnset })).language;
}

/** The localStorage entry with the id of the user whose account lacks their choice. Another user may log in first. */
const unsentKey = "language-unsent";
let unsentBy = recall(unsentKey);
const hasUnsentChoice = () => !!unsentBy && unsentBy === me.peek()?.id;

/** True after a choice, so that a user who can't read the new language can undo it. */
export const shouldFocusPicker = signal(!!unsentBy);

/** Chooses the language of this browser and the account, from the next page load on. "" is the browser's default. */
export function chooseLanguage(tag: string) {
  remember(languageKey, tag || undefined);
  remember(unsentKey, me.peek()?.id);
}

async function sendLanguage() {
  const isChoice = hasUnsentChoice();
  await setAccountLanguage(recall(languageKey) ?? language, !isChoice);
  if (!isChoice) return;
  remember(unsentKey, undefined);
  unsentBy = undefined;
}

/** Sends the user's choice, or else a default, and reads the account's language. */
export function syncLanguage() {
  sendLanguage().catch(() => undefined); // the next start tries again
}

onInitialData((data) => {
  if (data.language) accountLanguage.value = data.language;
  if (hasUnsentChoice() || !data.language) syncLanguage();
});

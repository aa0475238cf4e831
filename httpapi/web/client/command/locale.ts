import { language } from "../text";
import { isVariantOf, matchingTags } from "../text/match";

/** Discord's locales that have a region. All others are only a language, such as "de". */
const regionalLocales = ["en-US", "en-GB", "es-ES", "es-419", "pt-BR", "sv-SE", "zh-CN", "zh-TW"];

let variants: { language: string; locales: string[] } | undefined;

/** The variants of the user's language as bots name them, the closest first. */
export function botLocales(): string[] {
  if (variants?.language !== language) {
    const regional = navigator.languages.find((tag) => isVariantOf(tag, language)) ?? language;
    const isLatinAmerican = /^es-(?!ES|GQ|PH)/i.test(regional);
    variants = { language, locales: matchingTags(isLatinAmerican ? "es-419" : regional, regionalLocales) };
  }
  return variants.locales.length > 0 ? variants.locales : [language.replace(/-.*/, "")];
}

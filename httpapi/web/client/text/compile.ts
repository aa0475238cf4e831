import { rightToLeft } from "../grammar/right-to-left";

type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };
type Value = string | number;

/** A text with placeholders or plural forms. It names its language if it's a fallback. */
type Template = [forms: Forms, fallbackLanguage?: string];

/** Texts as the server writes them. */
export type Catalog = string | Template | { [key: string]: Catalog };

interface Conventions {
  language: string;
  direction: "ltr" | "rtl";
  formatNumber: (value: number) => string;
}

/** Keeps a text from reordering the words around it. */
const isolate = (text: string) => `\u2068${text}\u2069`;

/** In a right-to-left page, the period of an untranslated sentence would stand before its first word. */
const keepPunctuation = (text: string) => (rightToLeft.test(text) ? text : text.replace(/\w[.?!…]$/, "$&\u200e"));

const pluralRules: Record<string, Intl.PluralRules> = {};

function chooseForm(forms: Forms, language: string, count: Value | undefined): string {
  if (typeof count !== "number") return forms.other;
  pluralRules[language] ??= new Intl.PluralRules(language);
  return (count === 0 && forms.zero) || forms[pluralRules[language].select(count)] || forms.other;
}

/** Turns each template of a catalog into a function of its only value, or of its values by name. */
export function compile(catalog: Catalog, conventions: Conventions): unknown {
  if (typeof catalog === "string") return conventions.direction === "rtl" ? keepPunctuation(catalog) : catalog;
  if (!Array.isArray(catalog)) {
    return Object.fromEntries(Object.entries(catalog).map(([key, entry]) => [key, compile(entry, conventions)]));
  }
  const [forms, fallbackLanguage] = catalog;
  const { language, direction, formatNumber } = conventions;
  return (values: Value | Record<string, Value>) => {
    const lookUp = (name: string) => (typeof values === "object" ? values?.[name] : values);
    const form = chooseForm(forms, fallbackLanguage ?? language, lookUp("count"));
    const filled = form.replace(/\{\{(\w+)\}\}/g, (_, name: string) => {
      const value = lookUp(name) ?? "";
      if (typeof value === "number") return formatNumber(value);
      return direction === "rtl" || rightToLeft.test(value) ? isolate(value) : value;
    });
    return fallbackLanguage && direction === "rtl" ? isolate(filled) : filled;
  };
}

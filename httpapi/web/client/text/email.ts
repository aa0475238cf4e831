import { language } from ".";

/** The texts about email. They load with the pages that show them. */
export const { emailText } = await (language === "de" ? import("./de/email") : import("./en/email"));

export const emailLanguage = language === "de" ? "de" : "en";

import { language, text } from ".";

export const emailText = text.emailText;

export const emailLanguage = language === "de" ? "de" : "en";

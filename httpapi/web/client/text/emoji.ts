import { language } from ".";

/** The texts for choosing and managing emoji. They load with the first page or dialog that imports them. */
export const { emojiTexts } = await (language === "de" ? import("./de/emoji") : import("./en/emoji"));

import { language } from ".";

/** The texts of the soundboard. They load with the first page or dialog that imports them. */
export const { soundTexts } = await (language === "de" ? import("./de/sounds") : import("./en/sounds"));

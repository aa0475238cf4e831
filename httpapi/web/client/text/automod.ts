import { language } from ".";

/** The texts for managing AutoMod. They load with its page. */
export const { autoMod } = await (language === "de" ? import("./de/automod") : import("./en/automod"));

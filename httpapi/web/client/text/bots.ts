import { language } from ".";

/** The texts of the pages and dialogs that manage bots. */
export const { bots } = await (language === "de" ? import("./de/bots") : import("./en/bots"));

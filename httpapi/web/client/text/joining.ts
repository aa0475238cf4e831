import { language } from ".";

/** The texts about nicknames, rules and new members. They load with the first page or dialog that imports them. */
export const { joining } = await (language === "de" ? import("./de/joining") : import("./en/joining"));

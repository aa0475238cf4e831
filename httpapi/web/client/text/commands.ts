import { language } from ".";

/** The texts about the commands and components of bots. They load with the first part that imports them. */
export const { commands } = await (language === "de" ? import("./de/commands") : import("./en/commands"));

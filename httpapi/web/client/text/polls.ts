import { language } from ".";

/** The texts about polls. They load with the first poll or dialog that imports them. */
export const { polls } = await (language === "de" ? import("./de/polls") : import("./en/polls"));

import { language } from ".";

/** The texts of the inbox, of muting and of the notification settings, which load with them. */
export const { notifying } = await (language === "de" ? import("./de/notifying") : import("./en/notifying"));

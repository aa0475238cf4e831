import { language } from ".";

/** The texts about direct messages, profiles, friends and members, which load with their lists and dialogs. */
export const { contacts } = await (language === "de" ? import("./de/contacts") : import("./en/contacts"));

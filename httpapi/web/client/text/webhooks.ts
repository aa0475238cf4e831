import { language } from ".";

/** The texts for managing webhooks. They load with the settings of a channel. */
export const { webhookText } = await (language === "de" ? import("./de/webhooks") : import("./en/webhooks"));

import { language } from ".";

/** The texts about two-factor authentication, passkeys and reauthentication. */
export const { factors } = await (language === "de" ? import("./de/factors") : import("./en/factors"));

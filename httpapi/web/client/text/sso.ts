import { language } from ".";

/** The texts of single sign-on and of the desktop app's login, which load with their pages. */
export const { ssoText } = await (language === "de" ? import("./de/sso") : import("./en/sso"));

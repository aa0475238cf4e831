import { language } from ".";

/** The texts about the order and the settings of roles. They load when the first page or dialog imports this module. */
export const { roleTexts } = await (language === "de" ? import("./de/roles") : import("./en/roles"));

import { language } from ".";

/** The texts of the audit log. They load with the first page that imports this module. */
export const { audit } = await (language === "de" ? import("./de/audit") : import("./en/audit"));

import { language } from ".";

/** The texts of reports and of the member page. They load with the first page or dialog that imports this module. */
export const { reportTexts } = await (language === "de" ? import("./de/reports") : import("./en/reports"));

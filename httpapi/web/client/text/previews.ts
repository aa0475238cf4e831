import { language } from ".";

/** The texts of link previews and the GIF search, which load with them. */
export const { previews } = await (language === "de" ? import("./de/previews") : import("./en/previews"));

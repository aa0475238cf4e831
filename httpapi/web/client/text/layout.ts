import { language } from ".";

/** The texts about adding and arranging communities and channels, which load with their menus and dialogs. */
export const { layout } = await (language === "de" ? import("./de/layout") : import("./en/layout"));

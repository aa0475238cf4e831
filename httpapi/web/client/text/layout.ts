import { language } from ".";

/** The texts about categories, the order of channels and templates, which load with their menus and dialogs. */
export const { layout } = await (language === "de" ? import("./de/layout") : import("./en/layout"));

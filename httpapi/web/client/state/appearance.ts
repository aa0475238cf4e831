import { signal } from "@preact/signals";
import type { Operations } from "../sdk/types";
import { command, read } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { fromScreen, loadWithScreen } from "./initial-data";
import { loadable } from "./loader";

export const accents = ["blue", "teal", "indigo", "purple", "rose", "slate"] as const;
export type Accent = (typeof accents)[number];
export const defaultAccent = "blue";

/**
 * How the client looks. Without an entry, the settings of the device apply. Each entry becomes a data attribute of the
 * page, for which theme.css has the rules.
 */
export interface Look {
  theme?: "light" | "dark";
  accent?: Accent;
  density?: "compact";
  /** The font size of messages in pixels, within `textSizes`. */
  text?: string;
  motion?: "less";
  contrast?: "more";
}

export const textSizes = { min: 13, max: 20 };

// head.ts reads this entry of localStorage before the first paint.
const storageKey = "look";
/** Which version of the theme on the server this browser has applied. */
const versionKey = "look-of-server";

export const look = signal<Look>(JSON.parse(recall(storageKey) ?? "{}"));

/** Applies a look to the page, and stores it. */
function apply(next: Look) {
  const root = document.documentElement;
  for (const name of Object.keys(look.peek())) delete root.dataset[name];
  const chosen = Object.fromEntries(Object.entries(next).filter(([, value]) => value !== undefined));
  Object.assign(root.dataset, chosen);
  look.value = chosen;
  remember(storageKey, JSON.stringify(chosen));
  colourPhoneFrame();
}

/** Phones draw a frame around the page. This gives the frame the colour of the page. */
function colourPhoneFrame() {
  const colour = getComputedStyle(document.body).backgroundColor;
  for (const meta of document.querySelectorAll<HTMLMetaElement>("meta[name=theme-color]")) meta.content = colour;
}

/** Changes the look at once. The server stores theme and accent for the user's other devices. */
export async function changeLook(change: Look) {
  apply({ ...look.peek(), ...change });
  if (!("theme" in change || "accent" in change)) return;
  const { theme, accent = defaultAccent } = look.peek();
  const { updatedAt } = await command("appearance.update", {
    themeMode: "theme" in change ? theme : undefined, // another device may have changed the other one
    accentColor: "accent" in change ? accent : undefined,
  });
  remember(versionKey, updatedAt);
}

/** Applies the theme and the accent that the user has chosen on another device. */
function applyServerLook({ themeMode, accentColor, createdAt, updatedAt }: Operations["appearance.get"]["out"]) {
  if (updatedAt === createdAt || updatedAt === recall(versionKey)) return; // never changed, or applied already
  remember(versionKey, updatedAt);
  const accent = accents.find((name) => name === accentColor);
  apply({
    ...look.peek(),
    theme: themeMode === "light" ? "light" : "dark",
    accent: accent === defaultAccent ? undefined : accent,
  });
}

const serverLook = loadable({
  subject: "settings",
  load: () =>
    fromScreen(
      (screen) => screen.appearance,
      () => read("appearance.get", {}),
    ),
});
loadWithScreen(serverLook);
serverLook.follow(applyServerLook);
if (look.peek().theme) colourPhoneFrame();

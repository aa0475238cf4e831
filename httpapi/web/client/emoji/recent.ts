import { customEmoji, isCustomReaction } from "../state/emoji";

// The emoji that the user has chosen in this browser are stored in localStorage, the latest first.
const storageKey = "emoji";
const maxRecent = 16;
/** Offered to users who have not chosen any yet. */
const defaults = ["👍", "❤️", "😂", "🎉", "👀", "👋", "😮", "🙏"];

interface Habits {
  recent: string[];
  /** 0 is yellow, 1 to 5 are the skin tones from light to dark. */
  tone: number;
}

export function habits(): Habits {
  try {
    return { recent: defaults, tone: 0, ...JSON.parse(localStorage.getItem(storageKey) ?? "{}") };
  } catch {
    return { recent: defaults, tone: 0 }; // another version of the client has written it
  }
}

const store = (next: Partial<Habits>) => localStorage.setItem(storageKey, JSON.stringify({ ...habits(), ...next }));

export const storeTone = (tone: number) => store({ tone });

export function addRecent(char: string) {
  store({ recent: [char, ...habits().recent.filter((other) => other !== char)].slice(0, maxRecent) });
}

/** The emoji that the user has chosen last. The client offers them without opening the picker. */
export const quickEmoji = () =>
  [...new Set([...habits().recent, ...defaults])]
    .filter((emoji) => !isCustomReaction(emoji) || customEmoji(emoji))
    .slice(0, 3);

import type { Texts } from "../text";
import type { Channel } from "../wire/types";

type Overridable = keyof Texts["override"]["actions"];

const inText: Overridable[] = [
  "CREATE_MESSAGE",
  "REPLY_IN_THREADS",
  "EMBED_LINKS",
  "ATTACH_FILES",
  "CREATE_POLL",
  "CREATE_REACTION",
  "MENTION_EVERYONE",
  "PIN_MESSAGE",
  "UNPIN_MESSAGE",
  "DELETE_ANY_MESSAGE",
  "MANAGE_THREADS",
  "MANAGE_WEBHOOKS",
];
const inVoice: Overridable[] = [
  "JOIN_CHANNEL",
  "SPEAK",
  "READ_SOUNDBOARD_SOUND",
  "VIDEO",
  "SCREEN_SHARE",
  "CAPTURE_REPLAY",
  "MUTE_PARTICIPANT",
];

/** The permissions that the interface offers for a type of channel, or without a type for a category. */
export const overridableIn = (type?: Channel["type"]): Overridable[] => [
  "READ_CHANNEL",
  ...(type === "VOICE" ? [...inVoice, ...inText.filter((action) => action !== "MANAGE_WEBHOOKS")] : inText),
  ...(type ? [] : inVoice),
];

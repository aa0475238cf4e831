import type { Channel } from "../sdk/types";
import type { Texts } from "../text";
import type { Override } from "./override-draft";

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

const managing: Overridable[] = ["UPDATE_CHANNEL", "DELETE_CHANNEL", "MANAGE_CHANNEL_PERMISSIONS", "MOVE_PARTICIPANT"];

/** The further permissions that these overrides have brought from Discord. */
export const managingIn = (overrides: readonly Override[]) =>
  managing.filter((action) => overrides.some(({ allow, deny }) => allow.includes(action) || deny.includes(action)));

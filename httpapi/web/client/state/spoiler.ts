import type { Attachment } from "../sdk/types";
import { text } from "../text";

const prefix = "SPOILER_";

export const isSpoiler = (filename: string) => filename.startsWith(prefix);

export const withSpoiler = (filename: string, isWanted: boolean): string =>
  isSpoiler(filename) ? withSpoiler(filename.slice(prefix.length), isWanted) : (isWanted ? prefix : "") + filename;

/** For excerpts of a message. The name of a spoiler can give it away. */
export const shownNameOf = ({ filename }: Attachment) => (isSpoiler(filename) ? text.message.spoilerFile : filename);

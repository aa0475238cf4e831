import type { ImportReason } from "../wire/types";

export const isLeftOut = ({ leftOut }: ImportReason) => leftOut;

/** The server reports messages that stay out of order among the repairs. Only the text tells them apart. */
export const isMisplaced = ({ text }: ImportReason) => text.startsWith("it is older than messages that are already");

export const isRepaired = (reason: ImportReason) => !isLeftOut(reason) && !isMisplaced(reason);

import type { ImportReason } from "../sdk/types";

export const isLeftOut = ({ leftOut }: ImportReason) => leftOut;

export const isMisplaced = ({ misplaced }: ImportReason) => misplaced;

export const isRepaired = ({ leftOut, misplaced }: ImportReason) => !leftOut && !misplaced;

import { text } from ".";

export const callText = text.calling;

import { text } from ".";

export const connectionText = text.connection;

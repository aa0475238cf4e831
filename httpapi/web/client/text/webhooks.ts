import { text } from ".";

export const webhookText = text.webhookText;

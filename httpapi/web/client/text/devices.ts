import { text } from ".";

export const deviceText = text.devices;

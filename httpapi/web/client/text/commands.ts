import { text } from ".";

export const commands = text.commands;

import { text } from ".";

export const manage = { ...text.manage, ...text.managing };

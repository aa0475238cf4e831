import { text } from ".";

export const factors = text.factors;

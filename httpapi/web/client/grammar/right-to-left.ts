// The texts import this too, and must not load the parser with it.
export const rightToLeft = /[\u0590-\u08ff\u202b\u202e\ufb1d-\ufdff\ufe70-\ufefc]/;

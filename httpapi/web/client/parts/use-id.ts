import { useState } from "preact/hooks";

let lastId = 0;

/** An id that is unique in the page. Preact's useId repeats its ids in each root, and dialogs have their own root. */
export const useId = () => useState(() => `id${++lastId}`)[0];

/** A ref that scrolls its element into view when it appears, such as an error behind the footer of a long dialog. */
export const reveal = (element: Element | null) => element?.scrollIntoView({ block: "center" });

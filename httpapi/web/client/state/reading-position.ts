/** Where the user reads: a message, and its distance from the top of the list in pixels. */
export interface ReadingPosition {
  messageId: string;
  offset: number;
}

const maxPositions = 100;
const positions = new Map<string, ReadingPosition>();

/** Where the user has left a conversation; undefined at its newest messages. */
export const readingPositionIn = (conversationId: string) => positions.get(conversationId);

export function keepReadingPosition(conversationId: string, position: ReadingPosition | undefined) {
  positions.delete(conversationId); // so that the oldest comes first
  if (position) positions.set(conversationId, position);
  const [oldest = ""] = positions.keys();
  if (positions.size > maxPositions) positions.delete(oldest);
}

/** The lists on the screen, by the ID of their conversation or thread. Each function measures where its list stands. */
export const shownLists = new Map<string, () => ReadingPosition | undefined>();

/** The texts about people that the first page needs. The others are in contacts.ts. */
export const people = {
  nobodyElse: "Only you",
  otherUserDeleted: "This account was deleted. No one else will read new messages.",
  andMore: (names: string, n: number) => `${names} and ${n} more`,
  youBlocked: (name: string) => `You blocked ${name}.`,
  blockedMessages: (n: number) => (n === 1 ? "1 blocked message" : `${n} blocked messages`),
  show: "Show",
};

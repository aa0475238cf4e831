/** Errors, and what the client does about them. */
export const trouble = {
  noAnswer: "Can't reach the server.",
  unreachable: "This page will load once you're reconnected.",
  offline: "You're offline.",
  waiting: (n: number) =>
    `${n === 0 ? "Messages" : n === 1 ? "1 message" : `${n} messages`} will send when you reconnect.`,
  reconnecting: "Reconnecting…",
  tryNow: "Retry now",
  nextTry: (seconds: number) => `Retrying in ${seconds}s`,
  notFound: "This doesn't exist, or you don't have access.",
  waitingToSend: "Waiting to send",
  refused: "Not sent",
  slowMode: (seconds: number) => `Slow mode: you can send another message in ${seconds}s.`,
  timedOut: "You're timed out and can't send messages.",
  noWriting: "You can't send messages here.",
  forbidden: "You don't have permission to do that.",
  tooLong: "This is too long.",
  tooMany: "You're doing that too fast. Try again in a moment.",
  unknown: "Something went wrong.",
  newVersion: "A new version is available.",
  reload: "Reload",
};

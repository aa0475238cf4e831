export const privacy = {
  title: "Privacy",
  directMessages: "Who can send you DMs",
  directMessagesHint:
    "Also applies to existing DMs, calls, and being added to group DMs. Users who are banned from one of your communities need to be your friend or share another community.",
  senders: { everyone: "Everyone", communities: "Friends and community members", friends: "Friends only" },
};

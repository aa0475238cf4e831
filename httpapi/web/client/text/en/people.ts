export const people = {
  // Direct messages
  messages: "Messages",
  newMessage: "New message",
  findConversation: "Find a person or group",
  friends: "Friends",
  requests: (n: number) => (n === 1 ? "1 friend request" : `${n} friend requests`),
  waiting: "Waiting for you",
  earlier: "Earlier",
  nobodyElse: "Only you",
  otherUserDeleted: "This account was deleted. No one else will read new messages.",
  andMore: (names: string, n: number) => `${names} and ${n} more`,
  you: (message: string) => `You: ${message}`,
  from: (name: string, message: string) => `${name}: ${message}`,
  file: "A file",
  noMessages: "No messages yet",
  unread: (n: number) => `${n} new`,
  noConversationsText: "Write to somebody: it stays between you.",
  nothingFound: (what: string) => `No conversation with “${what}”.`,
  writeToSomebody: "Look for people",

  // Finding people
  to: "To",
  findPeople: "Name",
  foundPeople: "People",
  nobodyFound: (what: string) => `Nobody here is called “${what}”.`,
  remove: (name: string) => `Remove ${name}`,
  groupName: "Name of the group",
  groupNameHint: "Optional. Without one, it is called after the people in it.",
  write: "Write",
  beginGroup: "Start the group",
  tooMany: (n: number) => `A group has at most ${n} people.`,

  // Groups
  people: "People",
  addPeople: "Add people",
  add: "Add",

  // Profile
  hereSince: "Here since",
  roles: "Roles",
  more: "More",
  thisIsYou: "Edit your profile",
  addFriend: "Add as friend",
  acceptFriend: "Accept the friend request",
  cancelRequest: "Take back the friend request",
  removeFriend: "Remove from friends",
  areFriends: "You are friends",
  requestSent: (name: string) => `${name} has to accept now.`,
  block: "Block",
  unblock: "Unblock",
  blockTitle: (name: string) => `Block ${name}?`,
  blockText:
    "You can no longer write to each other directly, and a friendship ends. What they write in channels is folded away for you.",
  blockNow: "Block",
  youBlocked: (name: string) => `You have blocked ${name}.`,

  // Authors of imported messages
  placeholder: "Has no account yet",

  // Friends
  addByName: "Add a friend",
  sendRequest: "Send request",
  youAre: (name: string) => `Others find you as ${name}.`,
  ask: "Ask",
  noSuchName: (name: string) => `Nobody is called exactly “${name}”. Ask for the exact name.`,
  noRequests: (name: string) => `${name} can't be asked.`,
  thatIsYou: "That is you.",
  wantToBeFriends: "Would like to be friends",
  accept: "Accept",
  decline: "Not now",
  asked: "Waiting for an answer",
  takeBack: "Take back",
  hereNow: "Here now",
  notHere: "Not here",
  blocked: "Blocked",
  noFriends: "No friends here yet",
  noFriendsText: "Ask somebody by name, or click on a name in any conversation.",
  seen: (when: string) => `Seen ${when}`,

  // Messages of blocked people
  blockedMessages: (n: number) =>
    n === 1 ? "1 message of somebody you blocked" : `${n} messages of people you blocked`,
  show: "Show",

  // Members
  members: "Members",
  findMember: "Find a member",
  membersFailed: "The members did not load.",
  noMember: (what: string) => `No member is called “${what}”.`,
};

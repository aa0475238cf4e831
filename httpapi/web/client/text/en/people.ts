/** Direct messages, profiles, friends and the member list. */
export const people = {
  nobodyElse: "Only you",
  otherUserDeleted: "This account was deleted. No one else will read new messages.",
  moreNames: (count: number) => `${count} more`,
  youBlocked: (name: string) => `You blocked ${name}.`,
  blockedMessages: (n: number) => (n === 1 ? "1 blocked message" : `${n} blocked messages`),
  show: "Show",

  // Direct messages
  messages: "Messages",
  newMessage: "New message",
  findConversation: "Search DMs",
  friends: "Friends",
  requests: (n: number) => (n === 1 ? "1 friend request" : `${n} friend requests`),
  waiting: "Unread",
  earlier: "Earlier",
  you: (message: string) => `You: ${message}`,
  from: (name: string, message: string) => `${name}: ${message}`,
  file: "A file",
  noMessages: "No messages yet",
  unread: (n: number) => `${n} new`,
  noConversationsText: "Send someone a direct message.",
  nothingFound: (query: string) => `No DMs match “${query}”.`,
  writeToSomebody: "Search for people",

  // Finding people
  to: "To",
  findPeople: "Name",
  foundPeople: "People",
  nobodyFound: (query: string) => `No one matches “${query}”.`,
  remove: (name: string) => `Remove ${name}`,
  groupName: "Group name",
  groupNameHint: "Optional. Defaults to the members' names.",
  write: "Message",
  writeTo: (name: string) => `Message: ${name}`,
  viewProfile: "View profile",
  beginGroup: "Create group",
  tooMany: (n: number) => `A group DM can have up to ${n} members.`,

  // Groups
  people: "Members",
  addPeople: "Add members",
  add: "Add",

  // Profile
  hereSince: "Joined",
  roles: "Roles",
  more: "More",
  thisIsYou: "Edit profile",
  addFriend: "Add friend",
  acceptFriend: "Accept friend request",
  cancelRequest: "Cancel friend request",
  removeFriend: "Remove friend",
  areFriends: "You're friends",
  requestSent: (name: string) => `Friend request sent to ${name}.`,
  block: "Block",
  unblock: "Unblock",
  report: "Report user",
  blockTitle: (name: string) => `Block ${name}?`,
  blockText:
    "You won't be able to message each other, and they'll be removed from your friends. Their channel messages will be collapsed.",
  blockNow: "Block",

  // Authors of imported messages
  placeholder: "No account yet",

  // Friends
  addByName: "Add friend",
  sendRequest: "Send request",
  youAre: (name: string) => `Your username is ${name}.`,
  ask: "Send request",
  noSuchName: (name: string) => `No user named “${name}”. Check the spelling.`,
  noRequests: (name: string) => `You can't send ${name} a friend request.`,
  thatIsYou: "You can't add yourself.",
  wantToBeFriends: "Incoming requests",
  accept: "Accept",
  decline: "Decline",
  asked: "Sent requests",
  takeBack: "Cancel",
  hereNow: "Online",
  notHere: "Offline",
  blocked: "Blocked",
  noFriends: "No friends yet",
  noFriendsText: "Add someone by username, or click a name in any conversation.",
  seen: (timeAgo: string) => `Last seen ${timeAgo}`,

  // Members
  members: "Members",
  findMember: "Search members",
  noMember: (query: string) => `No one matches “${query}”.`,

  // Groups of direct messages.
  editGroup: "Edit group",
  leaveGroup: "Leave group",
  leaveGroupNote: "You'll lose access unless someone adds you back. Your messages will stay.",
  leaveNow: "Leave",
  stranger: (name: string, username: string) => `${name} (@${username}) isn't your friend.`,
  sharedCommunities: (communities: string) => `You're both in ${communities}.`,
  noSharedCommunity: "You have no communities in common.",
  mutualFriends: (names: string) => `Mutual friends: ${names}.`,
  reportStranger: "Report",
  findInCommunity: "Search community",
};

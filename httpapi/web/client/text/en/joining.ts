export const joining = {
  nickname: "Nickname",
  nicknameOf: (name: string) => `${name}'s nickname`,
  nicknameHint: (community: string) => `Shown only in ${community}. Leave it empty to use the display name.`,

  welcome: (community: string) => `Welcome to ${community}`,
  rules: "Rules",
  acceptLead: "Read and accept the rules to take part.",
  accept: "Accept rules",
  later: "Not now",
  done: "Done",
  pendingNote: "Accept this community's rules to send messages.",
  readRules: "Read rules",

  rulesHint:
    "New members can only read until they accept these rules. Current members aren't affected. " +
    "Leave this empty to turn off rules screening. You can use Markdown.",
  joinChannel: "Announce new members in",
  joinChannelHint: "Announcements don't notify anyone.",
  noChannel: "No channel",
  pending: "Pending",
  approve: "Approve",
  approveMember: (name: string) => `Approve ${name}`,
};

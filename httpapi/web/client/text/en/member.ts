/** The settings for a community's members and mention groups. */
export const member = {
  changeNickname: "Change nickname",
  changeRoles: "Edit roles",

  // Members and groups.
  findMember: "Search members",
  nobodyFound: "No members found.",
  add: (name: string) => `Add ${name}`,
  showMore: "Show more",
  firstOnly: (n: string) => `Showing the first ${n}. Show more to search and select the rest.`,
  since: (at: string) => `Joined ${at}`,
  member: "Member",
  noMember: "Not a member",
  actionsFor: (name: string) => `Actions for ${name}`,
  groupsLead: "Mention a group with @ to notify all its members.",
  newGroup: "Create group",
  groupName: "Group name",
  groupHint: "Up to 50 letters, numbers, _ or -.",
  noGroups: "No mention groups yet.",
  memberCount: (n: number) => (n === 1 ? "1 member" : `${n} members`),
  addToGroup: "Add members",
  deleteGroup: "Delete group",
  deleteGroupNote: "It can no longer be mentioned. Its members stay in the community.",
};

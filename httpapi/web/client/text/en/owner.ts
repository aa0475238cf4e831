export const owner = {
  title: "Owner",
  ownerNote: "Admins can't demote or remove the owner. If the community is deleted, the owner can restore it.",
  noOwner: "This community has no owner. A server owner can choose one.",
  transfer: "Transfer ownership",
  chooseOwner: "Choose an owner",
  chooseOwnerOf: (community: string) => `Choose an owner for ${community}`,
  newOwner: "New owner",
  makeOwner: (name: string) => `Make ${name} the owner`,
  transferNote: (name: string) =>
    `${name} will become an admin who outranks all other admins. Only they or a server owner can undo this.`,
};

export const arrival = {
  moved: "Moved here from Discord",
  lead: "Log in with Discord to keep your name, roles and messages.",
  linkLead: "Link Discord to add your roles and messages to this account.",
  notAdmitted: "Discord is linked, but you aren't a member here. If trying again doesn't help, ask for an invite.",
  notJoining: "Not joining?",
  erase: "Erase my messages",
  eraseTitle: "Erase my messages?",
  eraseNote:
    "After you confirm with Discord, your imported profile and messages are permanently erased from this server. To join later, you'll need an invite.",
  erased: "Your messages will be gone in a few minutes",
  secureTitle: "Add a password or passkey",
  secureLead:
    "Without one, you lose access when this server stops using Discord. A passkey also turns on two-factor authentication.",
};

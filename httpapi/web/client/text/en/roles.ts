export const roleTexts = {
  color: "Color",
  colorHint: "Names have the color of the member's highest role that has one.",
  noColor: "No color",
  customColor: "Custom color",
  colors: ["Red", "Orange", "Yellow", "Green", "Teal", "Blue", "Purple", "Pink"],
  hoist: "Display separately",
  hoistHint: "Online members with this role get their own group in the member list.",
  mentionable: "Allow anyone to mention this role",
  mentionableHint: "Members who can mention everyone can always mention it.",
  selfAssignable: "Members can choose this role",
  selfAssignableHint: "They choose it from the community menu. It gives no rank and can't have moderating permissions.",

  // Why a control is disabled.
  notBelow: "You can't change this role because it isn't below your highest role.",
  mayNotEdit: "You don't have permission to edit roles.",
  notHeld: "You don't have this permission yourself.",
  notSelfAssignable: "Not available for a role that members choose themselves.",
  turnOffFirst: (permissions: string) => `Turn off these permissions first: ${permissions}.`,
  ofBot: "Belongs to a bot",
  notBelowShort: "Not below your highest role",
  exceedsOwn: "Has permissions that you don't have",

  reorder: "Reorder roles",
  reorderNote:
    "Members can only manage roles and members below their highest role. Drag a role by its handle, or select the handle and press the up or down arrow key.",
  alwaysLast: "Always last",

  choose: "Choose roles",
  chooseNote: "Changes apply immediately.",
};

/** Error messages for fields, and other texts of forms. */
export const form = {
  required: "This field is required.",
  tooShort: (n: number) => `Use at least ${n} characters.`,
  tooLong: (n: number) => `Use at most ${n} characters.`,
  email: "Enter a valid email address.",
  number: "Enter a number.",
  wholeNumber: "Enter a whole number.",
  invisible: "Remove control characters and invisible characters.",
  invalid: "This value isn't valid.",
  atLeast: (n: string) => `Enter ${n} or more.`,
  atMost: (n: string) => `Enter ${n} or less.`,
  localLink:
    "This link only works on this computer. To share a link, open Rookery at an address that others can reach.",
  showPassword: "Show password",
  saved: "Saved",
  noPicture: "This image isn't supported.",
  section: "Crop area. Drag or use the arrow keys to move it.",
  zoom: "Zoom",
  usePicture: "Use image",

  choosePicture: (label: string) => `Choose ${label.toLowerCase()}`,
  removePicture: "Remove",
  changes: (n: number) => (n === 1 ? "1 unsaved change" : `${n} unsaved changes`),
  saveFirst: "Save or reset your changes first.",
  undo: "Reset",
  typeName: (name: string) => `Type ${name} to confirm`,
};

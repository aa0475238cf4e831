import type { Texts } from "..";

export const owner: Texts["owner"] = {
  title: "Eigentümer",
  ownerNote:
    "Admins können den Eigentümer weder herabstufen noch entfernen. Wird die Community gelöscht, kann er sie wiederherstellen.",
  noOwner: "Diese Community hat keinen Eigentümer. Ein Eigentümer des Servers kann einen bestimmen.",
  transfer: "Community übertragen",
  chooseOwner: "Eigentümer bestimmen",
  chooseOwnerOf: (community) => `Eigentümer von ${community} bestimmen`,
  newOwner: "Neuer Eigentümer",
  makeOwner: (name) => `${name} zum Eigentümer machen`,
  transferNote: (name) =>
    `${name} wird Admin und steht über allen anderen Admins. Nur diese Person oder ein Eigentümer des Servers kann das rückgängig machen.`,
};

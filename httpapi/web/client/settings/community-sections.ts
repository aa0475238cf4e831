import {
  AtSign,
  Ban,
  Bot,
  DoorOpen,
  Flag,
  Hash,
  type IconNode,
  MessageSquareText,
  Music,
  ScrollText,
  ShieldCheck,
  Siren,
  Smile,
  Tags,
  Ticket,
  Trash2,
  Users,
} from "lucide";
import { communityOf } from "../state/community";
import { type ManagePage, pagesFor } from "./community-pages";
import type { Group } from "./sections";

const icons: Record<ManagePage, IconNode> = {
  overview: MessageSquareText,
  channels: Hash,
  roles: Tags,
  members: Users,
  joining: DoorOpen,
  groups: AtSign,
  emoji: Smile,
  soundboard: Music,
  bots: Bot,
  invites: Ticket,
  reports: Flag,
  automod: ShieldCheck,
  raids: Siren,
  bans: Ban,
  trash: Trash2,
  log: ScrollText,
};

/** The settings pages of a community that the user may see. For most members there are none. */
export const communityGroup = (communityId: string): Group => ({
  title: communityOf(communityId)?.name ?? "",
  base: `/c/${communityId}/settings`,
  sections: pagesFor(communityId).map((section) => ({ ...section, icon: icons[section.page] })),
});

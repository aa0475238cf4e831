import type { ComponentType } from "preact";
import { lazily } from "../parts/lazily";
import type { ManagePage } from "../settings/community-pages";
import { communityGroup } from "../settings/community-sections";
import { Frame } from "../settings/frame";
import { permissionsKnown } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import { Bans } from "./bans";
import { Channels } from "./channels";
import { EmojiSettings } from "./emoji";
import { Groups } from "./groups";
import { Invites } from "./invites";
import { Joining } from "./joining";
import { Members } from "./members";
import { Overview } from "./overview";
import { Roles } from "./roles";

const components: Record<ManagePage, ComponentType<{ communityId: string }>> = {
  overview: Overview,
  channels: Channels,
  roles: Roles,
  members: Members,
  joining: Joining,
  groups: Groups,
  emoji: EmojiSettings,
  soundboard: lazily(() => import("./sounds").then((part) => part.SoundSettings)),
  bots: lazily(() => import("./bots").then((part) => part.CommunityBots)),
  invites: Invites,
  reports: lazily(() => import("./reports").then((part) => part.Reports)),
  automod: lazily(() => import("./automod").then((part) => part.AutoMod)),
  raids: lazily(() => import("./raids").then((part) => part.Raids)),
  bans: Bans,
  log: lazily<{ communityId: string }>(() => import("./audit-log").then((part) => part.AuditLog)),
};

const MemberPage = lazily(() => import("./member-page").then((part) => part.MemberPage));

/** The settings pages of a community. */
export default function CommunitySettings() {
  const currentRoute = route.value;
  if (currentRoute.at !== "manage") return null;
  const group = communityGroup(currentRoute.communityId);
  if (currentRoute.userId)
    return (
      <Frame {...group} here="members">
        <h1>{text.moderation.memberPage}</h1>
        <MemberPage key={currentRoute.userId} communityId={currentRoute.communityId} userId={currentRoute.userId} />
      </Frame>
    );
  const here = group.sections.find(({ page }) => page === currentRoute.page);
  const Content = here && components[here.page as ManagePage];
  return (
    <Frame {...group} here={currentRoute.page} wide={currentRoute.page === "roles"}>
      <h1>{here?.name}</h1>
      {Content ? (
        <Content key={currentRoute.communityId} communityId={currentRoute.communityId} />
      ) : (
        permissionsKnown(currentRoute.communityId) && <p>{text.trouble.forbidden}</p>
      )}
    </Frame>
  );
}

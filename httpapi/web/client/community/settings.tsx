import type { ComponentType } from "preact";
import { CommunityBots } from "../bot/bots";
import { Channels } from "../channel/channels";
import { EmojiSettings, StickerSettings } from "../expression/emoji";
import { SoundSettings } from "../expression/sounds";
import { AuditLog } from "../moderation/audit-log";
import { Bans } from "../moderation/bans";
import { MemberPage } from "../moderation/member-page";
import { Reports } from "../moderation/reports";
import { Groups } from "../role/groups";
import { Roles } from "../role/roles";
import { AutoMod } from "../safety/automod";
import { Raids } from "../safety/raids";
import type { ManagePage } from "../settings/community-pages";
import { Frame } from "../settings/frame";
import { communityScope, tabsOf } from "../settings/navigation";
import { permissionsKnown } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import { Invites } from "./invites";
import { Joining } from "./joining";
import { Members } from "./members";
import { Overview } from "./overview";
import { CommunityTrash } from "./trash-page";

const components: Record<ManagePage, ComponentType<{ communityId: string }>> = {
  overview: Overview,
  channels: Channels,
  roles: Roles,
  members: Members,
  joining: Joining,
  groups: Groups,
  emoji: EmojiSettings,
  stickers: StickerSettings,
  soundboard: SoundSettings,
  bots: CommunityBots,
  invites: Invites,
  reports: Reports,
  automod: AutoMod,
  raids: Raids,
  bans: Bans,
  trash: CommunityTrash,
  log: AuditLog,
};

/** The settings pages of a community. */
export function CommunitySettings() {
  const currentRoute = route.value;
  if (currentRoute.at !== "manage") return null;
  const scope = communityScope(currentRoute.communityId);
  if (currentRoute.userId)
    return (
      <Frame scope={scope} here="members">
        <h1>{text.moderation.memberPage}</h1>
        <MemberPage key={currentRoute.userId} communityId={currentRoute.communityId} userId={currentRoute.userId} />
      </Frame>
    );
  const here = tabsOf(scope).find(({ id }) => id === currentRoute.page);
  const Content = here && components[here.id as ManagePage];
  return (
    <Frame scope={scope} here={currentRoute.page} wide={currentRoute.page === "roles"}>
      <h1>{here?.name}</h1>
      {Content ? (
        <Content key={currentRoute.communityId} communityId={currentRoute.communityId} />
      ) : (
        permissionsKnown(currentRoute.communityId) && <p>{text.trouble.forbidden}</p>
      )}
    </Frame>
  );
}

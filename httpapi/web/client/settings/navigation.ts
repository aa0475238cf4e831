import {
  Bell,
  Blocks,
  Bot,
  CircleUser,
  Flag,
  HardDrive,
  Hash,
  type IconNode,
  Lock,
  MessageSquareText,
  Mic,
  Palette,
  ScrollText,
  Server,
  Shield,
  ShieldCheck,
  SlidersHorizontal,
  Smile,
  Tags,
  Trash2,
  Users,
  UsersRound,
} from "lucide";
import { communityOf } from "../state/community";
import { me } from "../state/me";
import { isServerOwner, mayOnServer } from "../state/permission";
import { text } from "../text";
import { type ManagePage, pagesFor } from "./community-pages";

export interface Tab {
  /** The last part of the path. Emails, notifications and bookmarks contain it, so it stays when the tab moves. */
  id: string;
  name: string;
}

/** An entry of the list at the side. */
export interface Page {
  name: string;
  icon: IconNode;
  tabs: [Tab, ...Tab[]];
}

/** The settings of the account, a community or the server, as far as the user may see them. */
export interface Scope {
  title: string;
  /** The path of the tabs without its last part. */
  base: string;
  groups: { title: string; pages: Page[] }[];
}

/** A page with the tabs that the user may see. If that is only one, the page has its name. */
function page(icon: IconNode, all: (Tab | false)[], name?: string): Page | undefined {
  const [first, ...others] = all.filter((tab) => tab !== false);
  return first && { icon, name: (others.length > 0 && name) || first.name, tabs: [first, ...others] };
}

function group(title: string, ...all: (Page | undefined)[]) {
  const pages = all.filter((page) => page !== undefined);
  return pages.length > 0 ? [{ title, pages }] : [];
}

export const pagesOf = ({ groups }: Scope) => groups.flatMap(({ pages }) => pages);

export const tabsOf = (scope: Scope) => pagesOf(scope).flatMap(({ tabs }) => tabs);

export const accountScope = (): Scope => ({
  title: text.account.you,
  base: "/settings",
  groups: [
    ...group(
      text.settings.account,
      page(CircleUser, [{ id: "profile", name: text.account.profile }]),
      page(Shield, [{ id: "security", name: text.account.security }]),
      page(Lock, [{ id: "privacy", name: text.privacy.title }]),
      page(Bot, [{ id: "bots", name: text.community.pages.bots }]),
    ),
    ...group(
      text.settings.app,
      page(Palette, [{ id: "appearance", name: text.account.appearance }]),
      page(Bell, [{ id: "notifications", name: text.account.notifications }]),
      page(Mic, [{ id: "voice", name: text.account.voice }]),
    ),
  ],
});

export function communityScope(communityId: string): Scope {
  const allowed = pagesFor(communityId);
  const tabs = (...ids: ManagePage[]) =>
    ids.map((id) => allowed.includes(id) && { id, name: text.community.pages[id] });
  return {
    title: communityOf(communityId)?.name ?? "",
    base: `/c/${communityId}/settings`,
    groups: [
      ...group(
        text.settings.community,
        page(MessageSquareText, tabs("overview")),
        page(Hash, tabs("channels")),
        page(Smile, tabs("emoji", "stickers", "soundboard"), text.settings.emojiAndSounds),
        page(Bot, tabs("bots")),
      ),
      ...group(
        text.settings.people,
        page(Users, tabs("members", "invites", "joining")),
        page(Tags, tabs("roles", "groups")),
      ),
      ...group(
        text.settings.moderation,
        page(Flag, tabs("reports", "bans"), text.settings.reportsAndBans),
        page(ShieldCheck, tabs("automod", "raids"), text.settings.safety),
        page(ScrollText, tabs("log")),
        page(Trash2, tabs("trash")),
      ),
    ],
  };
}

export function instanceScope(): Scope {
  const isOwner = isServerOwner(me.value);
  const seesStats = mayOnServer("READ_INSTANCE_STATS");
  const seesSettings = mayOnServer("READ_INSTANCE_SETTINGS");
  const mayBan = mayOnServer("BAN_USER");
  return {
    title: text.instance.title,
    base: "/instance",
    groups: [
      ...group(
        text.settings.server,
        page(Server, [
          seesStats && { id: "overview", name: text.instance.overview },
          seesSettings && { id: "calls", name: text.instance.calls },
          seesSettings && { id: "console", name: text.console.title },
        ]),
        page(
          SlidersHorizontal,
          [
            seesSettings && { id: "settings", name: text.settings.general },
            isOwner && { id: "email", name: text.instance.email },
            isOwner && { id: "sso", name: text.instance.sso },
            seesSettings && { id: "terms", name: text.terms.edit },
          ],
          text.instance.settings,
        ),
        page(
          HardDrive,
          [
            seesStats && { id: "storage", name: text.instance.storage },
            isOwner && { id: "backups", name: text.backup.title },
          ],
          text.settings.storageAndBackups,
        ),
      ),
      ...group(
        text.settings.people,
        page(UsersRound, [
          mayOnServer("READ_USER") && { id: "users", name: text.instance.users },
          mayOnServer("READ_INSTANCE_INVITE") && { id: "invites", name: text.instance.invites },
        ]),
        page(Blocks, [
          mayOnServer("READ_ALL_COMMUNITIES") && { id: "communities", name: text.instance.communities },
          isOwner && { id: "import", name: text.instance.imports },
        ]),
      ),
      ...group(
        text.settings.moderation,
        page(Flag, [
          mayBan && { id: "reports", name: text.community.pages.reports },
          mayBan && { id: "quarantine", name: text.quarantine.title },
        ]),
        page(ScrollText, [isOwner && { id: "log", name: text.community.pages.log }]),
      ),
    ],
  };
}

/** The scopes in which the user has a page. */
export const scopesWith = (communityId: string | undefined) =>
  [accountScope(), ...(communityId ? [communityScope(communityId)] : []), instanceScope()].filter(
    ({ groups }) => groups.length > 0,
  );

import {
  Activity,
  Bell,
  Blocks,
  Bot,
  CircleUser,
  Download,
  Flag,
  HardDrive,
  type IconNode,
  Import,
  Lock,
  LogIn,
  Mail,
  Mic,
  Palette,
  Phone,
  ScrollText,
  Server,
  Shield,
  SlidersHorizontal,
  Ticket,
  UsersRound,
} from "lucide";
import { me } from "../state/me";
import { isServerOwner, mayOnServer } from "../state/permission";
import { text } from "../text";
import { texts } from "../text/settings";

export interface Section {
  /** The last part of the path. */
  page: string;
  name: string;
  icon?: IconNode;
}

export interface Group {
  title: string;
  /** The path of the pages without its last part. */
  base: string;
  sections: Section[];
}

/** The settings pages of the user's account. */
export const accountGroup = (): Group => ({
  title: texts.account.you,
  base: "/settings",
  sections: [
    { page: "profile", name: texts.account.profile, icon: CircleUser },
    { page: "appearance", name: texts.account.appearance, icon: Palette },
    { page: "notifications", name: texts.account.notifications, icon: Bell },
    { page: "voice", name: texts.account.voice, icon: Mic },
    { page: "privacy", name: texts.privacy.title, icon: Lock },
    { page: "security", name: texts.account.security, icon: Shield },
    { page: "bots", name: text.manage.pages.bots, icon: Bot },
    { page: "data", name: texts.account.data, icon: Download },
  ],
});

/** The settings pages of the server that the user may see. Most users see none. */
export const instanceGroup = (): Group => ({
  title: texts.instance.title,
  base: "/instance",
  sections: [
    mayOnServer("READ_INSTANCE_STATS") && { page: "overview", name: texts.instance.overview, icon: Server },
    mayOnServer("READ_INSTANCE_SETTINGS") && { page: "console", name: texts.console.title, icon: Activity },
    mayOnServer("READ_USER") && { page: "users", name: texts.instance.users, icon: UsersRound },
    mayOnServer("BAN_USER") && { page: "reports", name: text.manage.pages.reports, icon: Flag },
    mayOnServer("READ_ALL_COMMUNITIES") && { page: "communities", name: texts.instance.communities, icon: Blocks },
    mayOnServer("READ_INSTANCE_INVITE") && { page: "invites", name: texts.instance.invites, icon: Ticket },
    mayOnServer("READ_INSTANCE_STATS") && { page: "storage", name: texts.instance.storage, icon: HardDrive },
    isServerOwner(me.value) && { page: "log", name: text.manage.pages.log, icon: ScrollText },
    isServerOwner(me.value) && { page: "sso", name: texts.instance.sso, icon: LogIn },
    isServerOwner(me.value) && { page: "email", name: texts.instance.email, icon: Mail },
    mayOnServer("READ_INSTANCE_SETTINGS") && { page: "calls", name: texts.instance.calls, icon: Phone },
    isServerOwner(me.value) && { page: "import", name: texts.imports.title, icon: Import },
    mayOnServer("READ_INSTANCE_SETTINGS") && {
      page: "settings",
      name: texts.instance.settings,
      icon: SlidersHorizontal,
    },
  ].filter((section) => section !== false),
});

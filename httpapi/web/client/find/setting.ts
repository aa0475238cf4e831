import { Settings } from "lucide";
import { openChannelSettings } from "../channel/channel-menu";
import { accountScope, communityScope, instanceScope, pagesOf, type Scope } from "../settings/navigation";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityOf } from "../state/community";
import { go, lastChannelIn, lastCommunity, route } from "../state/route";
import type { Action } from "../state/shortcut";
import { text } from "../text";
import { revealSetting } from "./reveal-setting";
import {
  accountSettings,
  channelSettings,
  communitySettings,
  instanceSettings,
  type Setting,
  type SettingsByTab,
} from "./setting-list";

/** The pages, tabs and single settings that the user may open. Those of a community and a channel are for the last open ones. */
export function settingActions(): Action[] {
  const currentRoute = route.value;
  const community = communityOf("communityId" in currentRoute ? currentRoute.communityId : (lastCommunity() ?? ""));
  return [
    ...actionsIn({ ...accountScope(), title: text.account.settings }, accountSettings()),
    ...(community ? channelActions(community.id) : []),
    ...(community ? actionsIn(communityScope(community.id), communitySettings(community.id)) : []),
    ...actionsIn(instanceScope(), instanceSettings()),
  ];
}

function actionsIn(scope: Scope, settings: SettingsByTab): Action[] {
  return pagesOf(scope).flatMap(({ name, icon, tabs }) => {
    const inPage = `${scope.title} · ${name}`;
    const pathOf = (id: string) => `${scope.base}/${id}`;
    const link = (label: string, detail: string, id: string): Action => ({
      keys: "",
      name: () => label,
      detail,
      icon,
      run: () => go(pathOf(id)),
    });
    return [
      link(name, scope.title, tabs[0].id),
      ...tabs.filter((tab) => tab.name !== name).map((tab) => link(tab.name, inPage, tab.id)),
      ...tabs.flatMap((tab) =>
        actionsFor(settings[tab.id] ?? [], link(tab.name, inPage, tab.id), `[data-settings="${pathOf(tab.id)}"]`),
      ),
    ];
  });
}

function channelActions(communityId: string): Action[] {
  const channel = channelOf(lastChannelIn(communityId) ?? "");
  if (!channel) return [];
  const dialog: Action = {
    keys: "",
    name: () => text.channel.channelSettings,
    detail: `#${distinctName(channel)}`,
    icon: Settings,
    run: () => openChannelSettings(channel),
  };
  return actionsFor(channelSettings(channel), dialog, "dialog[open]");
}

/** Each action opens the `place` that has the settings, and reveals its own. The name of the place finds them all. */
const actionsFor = (settings: (Setting | false)[], place: Action, selector: string): Action[] =>
  settings
    .filter((setting) => setting !== false)
    .map(([label, keywords = ""]) => ({
      ...place,
      name: () => label,
      alias: `${keywords} ${place.name()}`,
      run: () => {
        place.run();
        revealSetting(selector, label);
      },
    }));

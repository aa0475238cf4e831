import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Webhooks } from "../bot/webhooks";
import { Choice } from "../parts/choice";
import { Dialog } from "../parts/dialog";
import * as page from "../parts/page.module.css";
import type { Category, Channel } from "../sdk/types";
import { may, mayInCommunity } from "../state/permission";
import { text } from "../text";
import { CheckMember } from "./check-member";
import { ForumSettings } from "./forum-settings";
import { Overrides } from "./overrides";
import { PublicationSettings } from "./publication";

interface Props {
  title: string;
  of: Channel | Category;
  firstTab?: string;
  onClose: () => void;
  /** The first tab; nothing if the user may only change permissions. */
  children: ComponentChildren;
}

type Tab = "overview" | "forum" | "permissions" | "checkMember" | "webhooks" | "web";

/** The settings dialog of a channel or category. Users who manage permissions get tabs for them. */
export function DialogWithPermissions({ title, of, firstTab, onClose, children }: Props) {
  const channel = "type" in of ? of : undefined;
  const hasTabs = mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", of.communityId);
  const forum = channel && may("UPDATE_CHANNEL", channel) && channel.forum;
  const tabs = [
    children && "overview",
    forum && "forum",
    hasTabs && "permissions",
    hasTabs && channel && "checkMember",
    channel?.type === "TEXT" && may("MANAGE_WEBHOOKS", channel) && "webhooks",
    channel?.type === "TEXT" && mayInCommunity("UPDATE_COMMUNITY", of.communityId) && "web",
  ].filter(Boolean) as Tab[];
  const [chosen, choose] = useState(firstTab);
  const [opened] = useState(() => new Set<Tab>());
  const tab = tabs.find((name) => name === chosen) ?? tabs[0] ?? "overview";
  opened.add(tab);
  // Tabs with a form stay mounted, so that a look at another tab drops no changes.
  return (
    <Dialog title={title} wide={hasTabs} onClose={onClose}>
      {tabs.length > 1 && (
        <div class={page.form} data-leaves>
          <Choice
            label={text.override.tabs}
            options={tabs.map((value) => ({ value, name: text.override[value] }))}
            value={tab}
            onChange={choose}
          />
        </div>
      )}
      <div hidden={tab !== "overview"}>{children}</div>
      {forum && (
        <div hidden={tab !== "forum"}>
          <ForumSettings id={of.id} forum={forum} />
        </div>
      )}
      <div hidden={tab !== "permissions"}>{opened.has("permissions") && <Overrides of={of} onClose={onClose} />}</div>
      {tab === "checkMember" && channel && <CheckMember channel={channel} />}
      <div hidden={tab !== "webhooks"}>{opened.has("webhooks") && channel && <Webhooks channel={channel} />}</div>
      {tab === "web" && channel && <PublicationSettings channel={channel} />}
    </Dialog>
  );
}

import type { ComponentType } from "preact";
import { VoiceSettings } from "../call/settings";
import { NotificationSettings } from "../notice/settings";
import { Frame } from "../settings/frame";
import { accountGroup } from "../settings/sections";
import { route } from "../state/route";
import { Appearance } from "./appearance";
import { Bots } from "./bots";
import { Data } from "./data";
import { Privacy } from "./privacy";
import { Profile } from "./profile";
import { Security } from "./security";

const pages: Record<string, ComponentType> = {
  profile: Profile,
  appearance: Appearance,
  notifications: NotificationSettings,
  voice: VoiceSettings,
  privacy: Privacy,
  security: Security,
  bots: Bots,
  data: Data,
};

/** The pages of the user's own account. */
export function Account() {
  const currentRoute = route.value;
  const here = currentRoute.at === "settings" && currentRoute.page in pages ? currentRoute.page : "profile";
  const group = accountGroup();
  const Page = pages[here] as ComponentType;
  return (
    <Frame {...group} here={here}>
      <h1>{group.sections.find(({ page }) => page === here)?.name}</h1>
      <Page key={here} />
    </Frame>
  );
}

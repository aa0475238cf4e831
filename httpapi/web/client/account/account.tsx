import type { ComponentType } from "preact";
import { VoiceSettings } from "../call/settings";
import { NotificationSettings } from "../notice/settings";
import { Frame } from "../settings/frame";
import { Heading } from "../settings/heading";
import { accountScope, tabsOf } from "../settings/navigation";
import { route } from "../state/route";
import { text } from "../text";
import { Appearance } from "./appearance";
import { Bots } from "./bots";
import { Data } from "./data";
import { Privacy } from "./privacy";
import { Profile } from "./profile";
import { Security } from "./security";

const PrivacyAndData = () => (
  <>
    <Privacy />
    <Heading>{text.account.data}</Heading>
    <Data />
  </>
);

const pages: Record<string, ComponentType> = {
  profile: Profile,
  appearance: Appearance,
  notifications: NotificationSettings,
  voice: VoiceSettings,
  privacy: PrivacyAndData,
  security: Security,
  bots: Bots,
};

/** The pages of the user's own account. */
export function Account() {
  const currentRoute = route.value;
  const wanted = currentRoute.at === "settings" ? currentRoute.page : "";
  const here = Object.hasOwn(pages, wanted) ? wanted : "profile";
  const scope = accountScope();
  const Page = pages[here] as ComponentType;
  return (
    <Frame scope={scope} here={here}>
      <h1>{tabsOf(scope).find(({ id }) => id === here)?.name}</h1>
      <Page key={here} />
    </Frame>
  );
}

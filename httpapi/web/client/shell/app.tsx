import { Menu } from "lucide";
import { CallStrip, InterruptedShareBar, SelfView, Stage } from "../call/current";
import { Chat } from "../chat/chat";
import { ConnectionBar, Starting, Unreachable } from "../chat/trouble";
import { UnsentBar } from "../chat/unsent";
import { ConsentBar } from "../community/consent-bar";
import { CommunityNotice, NewMemberGreeting } from "../community/notice";
import { FoundBar } from "../find/found-bar";
import { FinderDialogs } from "../find/switcher";
import { StorageBar } from "../instance/storage-bar";
import { ShareDialog } from "../offline/share";
import { Boundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { LoadErrorBar } from "../parts/load-error";
import { onDemand } from "../parts/on-demand";
import { Toasts } from "../parts/toast";
import { ProfileCard } from "../people/card";
import { LockdownBar } from "../safety/lockdown-bar";
import { FactorBar } from "../settings/factor-bar";
import { LinkNewsBar } from "../settings/link-events";
import { RetentionBar } from "../settings/retention-bar";
import { isApplicant } from "../state/application";
import { call, cameraOn } from "../state/call";
import { communities, communityOf } from "../state/community";
import { openRequestCount } from "../state/friend-request";
import { hasLinkNews, lastLinkEventAt } from "../state/link-event";
import { me, needsFactor } from "../state/me";
import { drawer, narrow } from "../state/panel";
import { isServerOwner } from "../state/permission";
import { useLeaveForPublicPage } from "../state/public-page";
import { hasProbations } from "../state/retention";
import { isSettings, lastCommunity, route } from "../state/route";
import { unreadInInbox } from "../state/saved";
import { exclusionHere } from "../state/staff-message";
import { shownPhase } from "../state/storage-owner";
import { text } from "../text";
import * as css from "./app.module.css";
import { Drawer } from "./drawer";
import { Home } from "./home";
import { Rail } from "./rail";
import { RegionKeys } from "./regions";
import { Sidebar } from "./sidebar";
import { useTitle } from "./title";
import { UpdateBar } from "./update";

const Account = onDemand(async () => (await import("../account/account")).Account);
const Arrival = onDemand(async () => (await import("../account/arrival")).Arrival);
const Waiting = onDemand(async () => (await import("../account/waiting")).Waiting);
const Instance = onDemand(async () => (await import("../instance/instance")).Instance);
const ProbationBar = onDemand(async () => (await import("../instance/probation")).ProbationBar);
const CommunitySettings = onDemand(async () => (await import("../community/settings")).CommunitySettings);
const Inbox = onDemand(async () => (await import("../notice/inbox")).Inbox);
const Saved = onDemand(async () => (await import("../notice/saved")).Saved);
const Exclusion = onDemand(async () => (await import("../notice/staff-messages")).Exclusion);
const Friends = onDemand(async () => (await import("../people/friends")).Friends);
const Events = onDemand(async () => (await import("../event/events")).Events);
const Clips = onDemand(async () => (await import("../call/clips")).Clips);

const loadStart = async () => (await import("../login/start")).Start;
const Start = onDemand(loadStart);
// A new visitor will see these pages, so they load while the client asks the server who is logged in.
if (!lastCommunity()) loadStart().catch(() => undefined);

export function App() {
  useTitle();
  const phase = shownPhase.value;
  return (
    <>
      {phase === "in" && <RegionKeys />}
      <Boundary resetOn={phase}>
        <Page />
      </Boundary>
      {(phase === "in" ? isSettings(route.value) : phase !== "unreachable") && <ConnectionBar floating />}
      {call.value && cameraOn.value && <SelfView />}
      {phase === "in" && !isApplicant.value && <FinderDialogs />}
      <LoadErrorBar />
      <Toasts />
    </>
  );
}

function Page() {
  switch (shownPhase.value) {
    case "in":
      return <LoggedIn />;
    case "starting":
      return <Starting />;
    case "unreachable":
      return <Unreachable />;
    default:
      return <Start />;
  }
}

const startRoutes = ["reset", "confirm-email", "claim", "join", "sso", "app-login"];

function LoggedIn() {
  const currentRoute = route.value;
  if (startRoutes.includes(currentRoute.at)) return <Start key={currentRoute.at} />;
  if (isApplicant.value) return <Waiting />;
  switch (currentRoute.at) {
    case "settings":
      return <Account />;
    case "instance":
      return <Instance />;
    case "manage":
      return <CommunitySettings />;
    case "discord":
      return <Arrival communityId={currentRoute.id} />;
  }
  const communityId = currentRoute.at === "community" && exclusionHere.value === null && currentRoute.communityId;
  return (
    <div class={css.app}>
      <Navigation />
      <main class={css.main}>
        {narrow.value && <MenuButton />}
        <ConnectionBar />
        <Boundary resetOn={currentRoute}>
          {hasLinkNews.value && <LinkNewsBar key={lastLinkEventAt.value} />}
          {needsFactor.value && <FactorBar />}
          {isServerOwner(me.value) && <StorageBar />}
          <RetentionBar />
          {hasProbations.value && <ProbationBar />}
          {call.value && <CallStrip />}
          {call.value && <InterruptedShareBar />}
          {"messageId" in currentRoute && currentRoute.messageId && <FoundBar />}
          <UpdateBar />
          <UnsentBar />
          {communityId && <LockdownBar communityId={communityId} />}
          {communityId && <ConsentBar communityId={communityId} />}
          {exclusionHere.value === null && <CommunityNotice />}
          <NewMemberGreeting />
        </Boundary>
        <Boundary resetOn={currentRoute}>
          <Main />
        </Boundary>
      </main>
      <ProfileCard />
      <ShareDialog />
    </div>
  );
}

/** The lists of communities and channels: at the left, or in a drawer on phones. */
function Navigation() {
  const lists = (
    <>
      <Boundary resetOn={route.value}>
        <Rail />
      </Boundary>
      <Boundary resetOn={route.value}>
        <Sidebar />
      </Boundary>
    </>
  );
  return narrow.value ? <Drawer>{lists}</Drawer> : lists;
}

/** The button that opens the drawer on phones. The styles of all pages leave room for it at the left of their head. */
function MenuButton() {
  const waiting = unreadInInbox.value + openRequestCount.value;
  return (
    <IconButton
      class={waiting > 0 ? css.menuWaiting : css.menu}
      icon={Menu}
      label={waiting > 0 ? `${text.chat.menu}, ${text.notice.unread(waiting)}` : text.chat.menu}
      onClick={() => {
        drawer.value = true;
      }}
    />
  );
}

const pages = { inbox: Inbox, saved: Saved, friends: Friends, clips: Clips, call: Stage };

/** The main part of the page: the open conversation, or another page. */
function Main() {
  const currentRoute = route.value;
  const isOutsider = currentRoute.at === "community" && !communityOf(currentRoute.communityId) && communities.isCurrent;
  const exclusion = exclusionHere.value;
  if (useLeaveForPublicPage(isOutsider && !isServerOwner(me.value) && exclusion === null)) return null;
  if (exclusion !== null) return exclusion ? <Exclusion /> : null;
  if (currentRoute.at === "community" && currentRoute.events && !isOutsider)
    return <Events communityId={currentRoute.communityId} {...currentRoute.events} />;
  if (currentRoute.at === "community" && currentRoute.channelId)
    return (
      <Chat
        where={{ kind: "channel", id: currentRoute.channelId }}
        communityId={currentRoute.communityId}
        messageId={currentRoute.messageId}
      />
    );
  if (currentRoute.at === "group")
    return <Chat where={{ kind: "group", id: currentRoute.groupId }} messageId={currentRoute.messageId} />;
  const Content = currentRoute.at === "page" ? pages[currentRoute.page] : Home;
  return <Content />;
}

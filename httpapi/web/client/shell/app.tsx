import { Menu } from "lucide";
import { useEffect } from "preact/hooks";
import { CallStrip } from "../call/current";
import { Chat } from "../chat/chat";
import { FinderDialogs } from "../find/switcher";
import { CommunityNotice, NewMemberGreeting } from "../manage/notice";
import { offersNotifications } from "../notice/offer";
import { Boundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { Later } from "../parts/later";
import { lazily } from "../parts/lazily";
import { LoadErrorBar } from "../parts/load-error";
import { Toasts } from "../parts/toast";
import { ProfileCard } from "../people/card";
import { openRequestCount } from "../state/friend-request";
import { hasLinkNews, lastLinkEventAt } from "../state/link-event";
import { needsFactor, phase } from "../state/me";
import { unreadNotifications } from "../state/notification";
import { drawer, narrow } from "../state/panel";
import { isSettings, lastCommunity, route } from "../state/route";
import { text } from "../text";
import * as css from "./app.module.css";
import { Home } from "./home";
import { loadAhead } from "./load-ahead";
import { Rail } from "./rail";
import { Sidebar } from "./sidebar";
import { useTitle } from "./title";
import { ConnectionBar, Starting, Unreachable } from "./trouble";

const Drawer = lazily(() => import("./drawer").then((part) => part.Drawer));
const FoundBar = lazily(() => import("../find/found-bar").then((part) => part.FoundBar));
const OfferBar = lazily(() => import("../notice/offer-bar").then((part) => part.OfferBar));
const LinkNewsBar = lazily(() => import("../settings/link-events").then((part) => part.LinkNewsBar));
const FactorBar = lazily(() => import("../settings/factor-bar").then((part) => part.FactorBar));

const loadStart = () => import("../login/start").then(({ Start }) => ({ default: Start }));
// A new visitor will see these pages, so they load while the client asks the server who is logged in.
if (!lastCommunity()) loadStart().catch(() => undefined);

export function App() {
  useTitle();
  return (
    <>
      <Boundary resetOn={phase.value}>
        <Page />
      </Boundary>
      {phase.value === "in" && isSettings(route.value) && <ConnectionBar floating />}
      <LoadErrorBar />
      <Toasts />
    </>
  );
}

function Page() {
  switch (phase.value) {
    case "in":
      return <LoggedIn />;
    case "starting":
      return <Starting />;
    case "unreachable":
      return <Unreachable />;
    default:
      return <Later key="start" load={loadStart} />;
  }
}

function LoggedIn() {
  useEffect(loadAhead, []);
  const currentRoute = route.value;
  switch (currentRoute.at) {
    case "settings":
      return <Later key="settings" load={() => import("../account/account")} />;
    case "instance":
      return <Later key="instance" load={() => import("../instance/instance")} />;
    case "manage":
      return <Later key="manage" load={() => import("../manage/settings")} />;
    case "reset":
      return <Later key="reset" load={() => import("../login/reset")} />;
    case "confirm-email":
      return <Later key="email" load={() => import("../login/confirm-email")} />;
    case "claim":
      return <Later key="claim" load={() => import("../login/claim")} />;
    case "join":
      return <Later key="join" load={() => import("../login/join")} />;
    case "sso":
      return <Later key="sso" load={() => import("../login/sso-callback")} />;
    case "desktop-login":
      return <Later key="desktop" load={() => import("../login/desktop")} />;
  }
  return (
    <div class={css.app}>
      <Navigation />
      <main class={css.main}>
        {narrow.value && <MenuButton />}
        <ConnectionBar />
        <Boundary resetOn={currentRoute}>
          {hasLinkNews.value && <LinkNewsBar key={lastLinkEventAt.value} />}
          {needsFactor.value && <FactorBar />}
          {offersNotifications.value && <OfferBar />}
          <CallStrip />
          {"messageId" in currentRoute && currentRoute.messageId && <FoundBar />}
          <CommunityNotice />
          <NewMemberGreeting />
        </Boundary>
        <Boundary resetOn={currentRoute}>
          <Main />
        </Boundary>
      </main>
      <ProfileCard />
      <FinderDialogs />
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
  const waiting = unreadNotifications.value + openRequestCount.value;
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

const pages = {
  inbox: () => import("../notice/inbox"),
  friends: () => import("../people/friends"),
  clips: () => import("../call/clips"),
  call: () => import("../call/stage"),
};

/** The main part of the page: the open conversation, or another page. */
function Main() {
  const currentRoute = route.value;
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
  if (currentRoute.at === "page") return <Later key={currentRoute.page} load={pages[currentRoute.page]} />;
  return <Home />;
}

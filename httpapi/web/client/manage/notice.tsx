import { lazily } from "../parts/lazily";
import { isAloneIn } from "../state/alone";
import { viewedRole } from "../state/community-permission";
import { hasJustJoined, isPendingIn } from "../state/joining";
import { mayInvite } from "../state/permission";
import { route } from "../state/route";

const FirstSteps = lazily(() => import("./first-steps").then((part) => part.FirstSteps));
const ViewedRoleBar = lazily(() => import("./view-as-role").then((part) => part.ViewedRoleBar));

/** The banner of "View as role", or suggestions while the user is the only member of a community. */
export function CommunityNotice() {
  const currentRoute = route.value;
  if (viewedRole.value) return <ViewedRoleBar role={viewedRole.value.role} />;
  if (currentRoute.at !== "community" || !mayInvite(currentRoute.communityId) || !isAloneIn(currentRoute.communityId))
    return null;
  return <FirstSteps communityId={currentRoute.communityId} />;
}

const Greeting = lazily(() => import("./welcome").then((part) => part.Greeting));

/** Opens the welcome dialog for a new member. */
export function NewMemberGreeting() {
  const currentRoute = route.value;
  if (currentRoute.at !== "community" || !(isPendingIn(currentRoute.communityId) || hasJustJoined.value)) return null;
  return <Greeting key={currentRoute.communityId} communityId={currentRoute.communityId} />;
}

/** Replaces the text box until the user has accepted the rules. */
export const PendingNotice = lazily(() => import("./welcome").then((part) => part.PendingNotice));

/** Replaces the text box while the user is timed out. */
export const TimeoutNotice = lazily(() => import("./timeout-notice").then((part) => part.TimeoutNotice));

/** Replaces the text box while the user has to wait as a new member. */
export const HoldNotice = lazily(() => import("./hold-notice").then((part) => part.HoldNotice));

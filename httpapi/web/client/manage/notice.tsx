import { lazily } from "../parts/lazily";
import { isAloneIn } from "../state/alone";
import { mayInvite } from "../state/permission";
import { route } from "../state/route";

const FirstSteps = lazily(() => import("./first-steps").then((part) => part.FirstSteps));

/** Suggestions above the conversations of a community, while the user is its only member. */
export function CommunityNotice() {
  const currentRoute = route.value;
  if (currentRoute.at !== "community" || !mayInvite(currentRoute.communityId) || !isAloneIn(currentRoute.communityId))
    return null;
  return <FirstSteps communityId={currentRoute.communityId} />;
}

/** Replaces the text box while the user is timed out. */
export const TimeoutNotice = lazily(() => import("./timeout-notice").then((part) => part.TimeoutNotice));

import type { CommunityPermissions } from "../sdk/types";
import { connectionState, routeSocketsBy } from "../wire/connection";
import { recall, remember } from "../wire/memory";
import { lastCommunity, route } from "./route";

// A load balancer sends the sockets that name the same community to one node. That saves traffic between nodes, but a
// large community would overload its node. So a socket names only a community that this browser knows to be small.

const maxMembers = 500;

export function rememberSize({ communityId, memberCount }: CommunityPermissions) {
  remember(`small:${communityId}`, memberCount && memberCount <= maxMembers ? "1" : undefined);
}

let attempts = 0;
connectionState.subscribe((state) => {
  if (state === "online") attempts = 0;
});

routeSocketsBy(() => {
  // The community's node may be failing in a way that the load balancer doesn't notice.
  if (++attempts % 3 === 0) return undefined;
  const place = route.peek();
  if (place.at === "group" || place.at === "join") return undefined;
  const id = "communityId" in place ? place.communityId : lastCommunity();
  return recall(`small:${id}`) ? id : undefined;
});

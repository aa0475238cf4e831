import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { TrashedCommunities } from "../community/trash";
import { Nest } from "../parts/bird";
import { Centered } from "../parts/centered";
import { channelsIn } from "../state/channel";
import { communities, communityOf } from "../state/community";
import { go, lastCommunity, pathOf, route } from "../state/route";
import { text } from "../text";

/**
 * Shown while the URL names no conversation. It opens the community that was open last, or explains why there is none.
 */
export function Home() {
  const currentRoute = route.value;
  const joined = communities.value;
  const requested = currentRoute.at === "community" ? currentRoute.communityId : undefined;
  const next = joined?.find(({ id }) => id === lastCommunity()) ?? joined?.[0];
  useEffect(() => {
    if (!requested && next) go(pathOf.community(next.id), { replace: true });
  }, [requested, next]);
  if (!joined) return null;
  if (requested && !communityOf(requested)) return <Note title={text.trouble.notFound} />;
  if (requested) return channelsIn(requested).value?.length === 0 ? <Note title={text.chat.noChannels} /> : null;
  if (next) return null;
  return (
    <Note title={text.chat.noCommunities}>
      <p>{text.chat.noCommunitiesText}</p>
      <TrashedCommunities />
    </Note>
  );
}

const Note = ({ title, children }: { title: string; children?: ComponentChildren }) => (
  <Centered>
    <Nest />
    <h1>{title}</h1>
    {children}
  </Centered>
);

import { ClipboardCheck, Globe, Smile } from "lucide";
import { reportModerated } from "../moderation/moderated";
import { Cards } from "../parts/cards";
import * as css from "../parts/page.module.css";
import type { ChooseAudience, Community } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { communities } from "../state/community";
import { text } from "../text";

export type Audience = ChooseAudience["audience"] | "";

const audiences = [
  { value: "KNOWN", icon: Smile },
  { value: "OPEN", icon: Globe },
  { value: "APPROVAL", icon: ClipboardCheck },
] as const;

export async function chooseAudience<T extends { audience: Audience }>(
  communityId: string,
  draft: ReturnType<typeof useDraft<T>>,
) {
  const { audience } = await draft.save("guard.choose", { communityId }, (values) => ({ audience: values.audience }));
  communities.change((all) => all.map((one) => (one.id === communityId ? { ...one, audience } : one)));
  reportModerated({ communityId });
}

export const AudienceCards = (props: { label: string; value: Audience; onChange: (audience: Audience) => void }) => (
  <section class={css.section}>
    <h2>{props.label}</h2>
    {!props.value && <p class={css.note}>{text.guard.unchosen}</p>}
    <Cards<Audience>
      options={audiences.map((option) => ({ ...option, ...text.guard.audiences[option.value] }))}
      {...props}
    />
  </section>
);

/** Asks until someone has chosen. It needs UPDATE_COMMUNITY. */
export function AudienceOffer({ community }: { community: Community }) {
  const draft = useDraft({ audience: "" as Audience });
  if (community.audience) return null;
  const { audience } = draft.values;
  return (
    <>
      <AudienceCards
        label={text.guard.audienceOf(community.name)}
        value={audience}
        onChange={(chosen) => draft.set({ audience: chosen })}
      />
      <SaveBar {...draft.bar} onSave={() => chooseAudience(community.id, draft)} />
    </>
  );
}

import { TextArea } from "../parts/field";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { joiningOf } from "../state/joining";
import { may } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { maxCommunityRules } from "../wire/limits";

type Settings = Record<"rules" | "joinChannelId", string>;

/** The page with the rules of a community, and the channel that announces new members. */
export function Joining({ communityId }: { communityId: string }) {
  const source = joiningOf(communityId);
  const stored: Settings = { rules: source.value?.rules ?? "", joinChannelId: source.value?.joinChannelId ?? "" };
  const draft = useDraft(stored);
  if (!source.value) return <LoadError of={source} />;
  const save = async () => {
    const changes = Object.fromEntries(Object.entries(draft.changes).map(([key, value]) => [key, value || null]));
    source.set(await command("joining.update", { communityId, ...changes }));
    draft.reset();
  };
  const channels = (channelsIn(communityId).value ?? []).filter(
    (channel) => channel.id === stored.joinChannelId || (channel.type === "TEXT" && may("CREATE_MESSAGE", channel)),
  );
  return (
    <div class={css.form}>
      <SelectField
        label={text.joining.joinChannel}
        hint={text.joining.joinChannelHint}
        options={[
          { value: "", name: text.joining.noChannel },
          ...channels.map((c) => ({ value: c.id, name: `#${distinctName(c)}` })),
        ]}
        {...draft.control("joinChannelId")}
      />
      <TextArea
        label={text.joining.rules}
        hint={text.joining.rulesHint}
        rows={10}
        maxLength={maxCommunityRules}
        {...draft.field("rules")}
      />
      <SaveBar {...draft.bar} onSave={save} />
    </div>
  );
}

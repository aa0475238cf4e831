import { useState } from "preact/hooks";
import { TextArea } from "../parts/field";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { SelectField } from "../parts/select";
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
  const [draft, setDraft] = useState<Partial<Settings>>({});
  if (!source.value) return <LoadError of={source} />;
  const stored: Settings = { rules: source.value.rules ?? "", joinChannelId: source.value.joinChannelId ?? "" };
  const current = { ...stored, ...draft };
  const changed = (Object.keys(draft) as (keyof Settings)[]).filter((key) => draft[key] !== stored[key]);
  const save = async () => {
    const changes = Object.fromEntries(changed.map((key) => [key, current[key] || null]));
    source.set(await command("joining.update", { communityId, ...changes }));
    setDraft({});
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
        value={current.joinChannelId}
        onChange={(joinChannelId) => setDraft({ ...draft, joinChannelId })}
      />
      <TextArea
        name="rules"
        label={text.joining.rules}
        hint={text.joining.rulesHint}
        rows={10}
        maxLength={maxCommunityRules}
        value={current.rules}
        onInput={(event) => setDraft({ ...draft, rules: event.currentTarget.value })}
      />
      <SaveBar changes={changed.length} onUndo={() => setDraft({})} onSave={save} />
    </div>
  );
}

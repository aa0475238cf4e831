import { TextArea } from "../parts/field";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { useRead } from "../parts/use-load";
import { type Audience, AudienceCards, chooseAudience } from "../safety/audience";
import { maxCommunityRules } from "../sdk/limits";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityOf } from "../state/community";
import { joiningOf } from "../state/joining";
import { may } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { Questions } from "./approval";

type Settings = Record<"rules" | "joinChannelId", string>;

/** The page with the audience and the rules of a community, and the channel that announces new members. */
export function Joining({ communityId }: { communityId: string }) {
  const source = joiningOf(communityId);
  const stored: Settings = { rules: source.value?.rules ?? "", joinChannelId: source.value?.joinChannelId ?? "" };
  const draft = useDraft(stored);
  const approval = useRead("settings", "application.settings", { communityId });
  // The questions are one text, because a draft compares its values by identity.
  const approvalDraft = useDraft({
    audience: (communityOf(communityId)?.audience ?? (approval.value?.required ? "APPROVAL" : "")) as Audience,
    questions: JSON.stringify(approval.value?.questions ?? []),
  });
  if (!source.value) return <LoadError of={source} />;
  const { audience } = approvalDraft.values;
  const required = audience === "APPROVAL";
  const questions: string[] = JSON.parse(approvalDraft.values.questions);
  const save = async () => {
    if (approvalDraft.bar.changes > 0) {
      if (approvalDraft.changes.audience) await chooseAudience(communityId, audience);
      const asked = questions.filter((question) => question.trim());
      approval.set(await command("application.configure", { communityId, required, questions: asked }));
      approvalDraft.reset();
    }
    if (draft.bar.changes === 0) return;
    const changes = Object.fromEntries(Object.entries(draft.changes).map(([key, value]) => [key, value || null]));
    source.set(await command("joining.update", { communityId, ...changes }));
    draft.reset();
  };
  const undo = () => {
    draft.reset();
    approvalDraft.reset();
  };
  const channels = (channelsIn(communityId).value ?? []).filter(
    (channel) => channel.id === stored.joinChannelId || (channel.type === "TEXT" && may("CREATE_MESSAGE", channel)),
  );
  return (
    <div class={css.form}>
      <LoadError of={approval} />
      {approval.value && (
        <AudienceCards
          label={text.guard.audience}
          value={audience}
          onChange={(chosen) => approvalDraft.set({ audience: chosen })}
        />
      )}
      {approval.value && required && (
        <Questions questions={questions} onChange={(next) => approvalDraft.set({ questions: JSON.stringify(next) })} />
      )}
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
      <SaveBar changes={draft.bar.changes + approvalDraft.bar.changes} onUndo={undo} onSave={save} />
    </div>
  );
}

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
import { Questions } from "./approval";

type Settings = Record<"rules" | "joinChannelId", string>;

/** The page with the audience and the rules of a community, and the channel that announces new members. */
export function Joining({ communityId }: { communityId: string }) {
  const source = joiningOf(communityId);
  const stored: Settings = { rules: source.value?.rules ?? "", joinChannelId: source.value?.joinChannelId ?? "" };
  const draft = useDraft(stored);
  const approval = useRead("settings", "application.settings", { communityId });
  const approvalDraft = useDraft({
    audience: (communityOf(communityId)?.audience ?? (approval.value?.required ? "APPROVAL" : "")) as Audience,
    questions: approval.value?.questions ?? [],
  });
  if (!source.value) return <LoadError of={source} />;
  const { audience, questions } = approvalDraft.values;
  const required = audience === "APPROVAL";
  const save = async () => {
    if (approvalDraft.bar.changes > 0) {
      if (approvalDraft.changes.audience) await chooseAudience(communityId, approvalDraft);
      const saved = await approvalDraft.save("application.configure", { communityId }, (values) => ({
        required: values.audience === "APPROVAL",
        questions: values.questions.filter((question) => question.trim()),
      }));
      approval.set(saved);
      approvalDraft.reset();
    }
    if (draft.bar.changes === 0) return;
    const fieldsOf = (values: Settings) => ({ ...values, joinChannelId: values.joinChannelId || null });
    source.set(await draft.save("joining.update", { communityId }, fieldsOf));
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
        <Questions questions={questions} onChange={(next) => approvalDraft.set({ questions: next })} />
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

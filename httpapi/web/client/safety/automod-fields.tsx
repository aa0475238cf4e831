import { X } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { TextArea, TextField } from "../parts/field";
import { HelpLink } from "../parts/help-link";
import * as css from "../parts/page.module.css";
import { reveal } from "../parts/reveal";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { openInsteadOfChoosing } from "../parts/select-keys";
import { SwitchRow } from "../parts/switch";
import { maxAutoModExplanation } from "../sdk/limits";
import type { AutoModRule } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { roleName, roleSummaries } from "../state/member-role";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { formatList, parseList } from "./word-list";
import * as listCss from "./word-list.module.css";

export interface FieldsProps {
  communityId: string;
  rule: AutoModRule;
  change: (next: Partial<AutoModRule>) => void;
  errors: Partial<Record<keyof AutoModRule, string>>;
}

type Labeled = FieldsProps & { label: string; hint: string };

/** What a rule catches. */
export function Trigger(props: FieldsProps) {
  switch (props.rule.kind) {
    case "WORDS":
      return (
        <>
          <List {...props} name="words" label={text.autoMod.words} hint={text.autoMod.wordsHint} />
          <List {...props} name="patterns" label={text.autoMod.patterns} hint={text.autoMod.patternsHint} />
          <List {...props} name="allowed" label={text.autoMod.allowedWords} hint={text.autoMod.allowedWordsHint} />
        </>
      );
    case "LINKS":
      return (
        <>
          <List {...props} name="sites" label={text.autoMod.sites} hint={text.autoMod.sitesHint} />
          <List {...props} name="allowed" label={text.autoMod.allowedSites} hint={text.autoMod.allowedSitesHint} />
        </>
      );
    case "INVITES":
      return (
        <List
          {...props}
          name="allowed"
          label={text.autoMod.allowedSites}
          hint={text.autoMod.allowedInvitesHint(location.hostname)}
        />
      );
    case "MENTIONS":
      return <Limit {...props} label={text.autoMod.mentionLimit} hint={text.autoMod.mentionLimitHint} />;
    case "ALLOWANCE":
      return (
        <p class={css.note}>
          {text.autoMod.allowanceNote} <HelpLink to="limits#sending-limits" />
        </p>
      );
    case "REPEATS":
      return (
        <>
          <Limit {...props} label={text.autoMod.repeatLimit} hint={text.autoMod.repeatLimitHint} />
          <Rows>
            <SwitchRow
              label={text.guard.skipShort}
              hint={text.guard.skipShortHint}
              checked={!!props.rule.skipShort}
              onChange={(skipShort) => props.change({ skipShort })}
            />
          </Rows>
        </>
      );
    case "NEW_ACCOUNTS":
      return <AccountAge {...props} />;
  }
}

function List({
  name,
  label,
  hint,
  rule,
  change,
  errors,
}: Labeled & { name: "words" | "patterns" | "sites" | "allowed" }) {
  const entries = rule[name] ?? [];
  const arePatterns = name === "patterns";
  const [typed, setTyped] = useState(() => (arePatterns ? entries.join("\n") : formatList(entries)));
  const type = (value: string) => {
    setTyped(value);
    change({ [name]: arePatterns ? linesOf(value) : parseList(value) });
  };
  return (
    <div>
      <TextArea
        name={name}
        label={label}
        hint={hint}
        error={errors[name]}
        rows={name === "words" ? 6 : 3}
        value={typed}
        onInput={(event) => type(event.currentTarget.value)}
      />
      {!arePatterns && entries.length > 0 && <Understood entries={entries} />}
    </div>
  );
}

const linesOf = (typed: string) =>
  typed
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

const maxShownEntries = 50;

const Understood = ({ entries }: { entries: string[] }) => (
  <p class={listCss.entries}>
    {text.autoMod.entries(entries.length)}
    {entries.slice(0, maxShownEntries).map((entry) => (
      <bdi key={entry}>{entry}</bdi>
    ))}
    {entries.length > maxShownEntries && "…"}
  </p>
);

const Limit = ({ label, hint, rule, change, errors }: Labeled) => (
  <TextField
    name="limit"
    type="number"
    label={label}
    hint={hint}
    error={errors.limit}
    min={1}
    max={50}
    value={`${rule.limit || ""}`}
    onInput={(event) => change({ limit: Math.trunc(Number(event.currentTarget.value)) })}
  />
);

/** Options for the usual numbers, and for the current one, which a program may have set. */
const numberOptions = (usual: number[], current: number, nameOf: (value: number) => string) =>
  [...new Set([...usual, current])].sort((a, b) => a - b).map((value) => ({ value: `${value}`, name: nameOf(value) }));

const AccountAge = ({ rule: { kind, accountAgeHours = 0 }, change }: FieldsProps) => (
  <SelectField
    label={text.autoMod.accountAge}
    options={numberOptions(
      [...(kind === "NEW_ACCOUNTS" ? [] : [0]), 1, 6, 24, 72, 168, 720],
      accountAgeHours,
      (hours) => (hours ? text.autoMod.youngerThan(formatDuration(hours * 3600)) : text.autoMod.allAccounts),
    )}
    value={`${accountAgeHours}`}
    onChange={(hours) => change({ accountAgeHours: Number(hours) })}
  />
);

/** What happens when a rule catches something. */
export function Actions({ communityId, rule, change, errors }: FieldsProps) {
  const { timeoutSeconds = 0 } = rule;
  const isAllowance = rule.kind === "ALLOWANCE";
  const timeouts = mayInCommunity("TIMEOUT_USER", communityId) ? [0, 60, 300, 600, 3600, 86_400, 604_800] : [0];
  return (
    <section class={css.section}>
      <h2>{isAllowance ? text.autoMod.pushingActions : text.autoMod.actions}</h2>
      {errors.block && (
        <p class={css.error} role="alert" ref={reveal}>
          {errors.block}
        </p>
      )}
      <Rows>
        {!isAllowance && (
          <SwitchRow
            label={text.autoMod.block}
            hint={text.autoMod.blockHint}
            checked={!!rule.block}
            onChange={(block) => change({ block })}
          />
        )}
        {rule.kind === "REPEATS" && rule.block && (
          <SwitchRow
            label={text.guard.removeCopies}
            hint={text.guard.removeCopiesHint}
            checked={!!rule.removeCopies}
            onChange={(removeCopies) => change({ removeCopies })}
          />
        )}
        <SwitchRow
          label={text.autoMod.alert}
          hint={text.autoMod.alertHint}
          checked={!!rule.alert}
          onChange={(alert) => change({ alert })}
        />
      </Rows>
      {rule.block && !isAllowance && (
        <TextField
          name="explanation"
          label={text.autoMod.explanation}
          hint={text.autoMod.explanationHint}
          error={errors.explanation}
          maxLength={maxAutoModExplanation}
          autocomplete="off"
          value={rule.explanation ?? ""}
          onInput={(event) => change({ explanation: event.currentTarget.value })}
        />
      )}
      <SelectField
        label={text.autoMod.timeout}
        hint={timeoutSeconds ? text.autoMod.timeoutHint : undefined}
        options={numberOptions(timeouts, timeoutSeconds, (seconds) =>
          seconds ? formatDuration(seconds) : text.autoMod.noTimeout,
        )}
        value={`${timeoutSeconds}`}
        onChange={(seconds) => change({ timeoutSeconds: Number(seconds) })}
      />
    </section>
  );
}

/** To whom and where a rule applies. */
export function Scope(props: FieldsProps) {
  const { communityId, rule, change } = props;
  return (
    <section class={css.section}>
      <h2>{text.autoMod.scope}</h2>
      <Rows>
        {["WORDS", "LINKS", "INVITES"].includes(rule.kind) && (
          <SwitchRow
            label={text.autoMod.names}
            hint={text.autoMod.namesHint}
            checked={!rule.skipNames}
            onChange={(checksNames) => change({ skipNames: !checksNames })}
          />
        )}
        <SwitchRow
          label={text.autoMod.bots}
          hint={text.autoMod.botsHint}
          checked={!!rule.checkBots}
          onChange={(checkBots) => change({ checkBots })}
        />
      </Rows>
      {rule.kind !== "NEW_ACCOUNTS" && <AccountAge {...props} />}
      <Exemptions
        label={text.autoMod.exemptRoles}
        prompt={text.autoMod.addRole}
        options={roleSummaries(communityId).value?.map((role) => ({ value: role.id, name: roleName(role) }))}
        chosen={rule.exemptRoleIds}
        onChange={(exemptRoleIds) => change({ exemptRoleIds })}
      />
      <Exemptions
        label={text.autoMod.exemptChannels}
        prompt={text.autoMod.addChannel}
        options={channelsIn(communityId).value?.map((channel) => ({
          value: channel.id,
          name: `#${distinctName(channel)}`,
        }))}
        chosen={rule.exemptChannelIds}
        onChange={(exemptChannelIds) => change({ exemptChannelIds })}
      />
    </section>
  );
}

interface ExemptionsProps {
  label: string;
  prompt: string;
  options?: { value: string; name: string }[];
  chosen?: string[];
  onChange: (chosen: string[]) => void;
}

const Exemptions = ({ label, prompt, options = [], chosen = [], onChange }: ExemptionsProps) => (
  <>
    <SelectField<string>
      label={label}
      options={[{ value: "", name: prompt }, ...options.filter(({ value }) => !chosen.includes(value))]}
      value=""
      onKeyDown={openInsteadOfChoosing}
      onChange={(id) => id && onChange([...chosen, id])}
    />
    <Rows>
      {options
        .filter(({ value }) => chosen.includes(value))
        .map(({ value, name }) => (
          <Row key={value} title={name}>
            <IconButton
              icon={X}
              label={text.autoMod.removeExemption(name)}
              onClick={() => onChange(chosen.filter((id) => id !== value))}
            />
          </Row>
        ))}
    </Rows>
  </>
);

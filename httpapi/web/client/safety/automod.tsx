import { AtSign, Copy, Gauge, type IconNode, Link, Pencil, Plus, Ticket, UserPlus, WholeWord } from "lucide";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useReloadWhenModerated } from "../moderation/moderated";
import { IconButton } from "../parts/button";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { Switch } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { AutoModRule } from "../sdk/types";
import { saveEdit } from "../settings/edit";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { RuleEditor } from "./automod-rule";

type Kind = AutoModRule["kind"];

const kinds: Record<Kind, { icon: IconNode; defaults?: Partial<AutoModRule> }> = {
  WORDS: { icon: WholeWord },
  LINKS: { icon: Link, defaults: { allowed: [location.hostname] } },
  INVITES: { icon: Ticket, defaults: { allowed: [location.hostname] } },
  MENTIONS: { icon: AtSign, defaults: { limit: 10 } },
  ALLOWANCE: { icon: Gauge },
  REPEATS: { icon: Copy, defaults: { limit: 3, skipShort: true } },
  NEW_ACCOUNTS: { icon: UserPlus, defaults: { accountAgeHours: 24, block: false } },
};

/** A rule that isn't saved yet has an empty id. */
const newRule = (kind: Kind): AutoModRule => ({
  id: "",
  kind,
  name: text.autoMod.kinds[kind].name,
  enabled: true,
  block: true,
  alert: true,
  ...kinds[kind].defaults,
});

const describeActions = ({ kind, block, alert, timeoutSeconds, removeCopies }: AutoModRule) =>
  [
    block && (kind === "ALLOWANCE" ? text.autoMod.askToWait : text.autoMod.block),
    removeCopies && text.guard.removeCopies,
    alert && text.autoMod.alert,
    timeoutSeconds && text.autoMod.timeoutFor(formatDuration(timeoutSeconds)),
  ]
    .filter(Boolean)
    .join(" · ");

/** The page that lists the AutoMod rules of a community, or edits one of them. */
export function AutoMod({ communityId }: { communityId: string }) {
  const list = useRead("settings", "automod.list", { communityId });
  useReloadWhenModerated(communityId, list);
  const [open, setOpen] = useState<AutoModRule>();

  const root = useRef<HTMLDivElement>(null);
  const shownBefore = useRef(open);
  useLayoutEffect(() => {
    if (shownBefore.current === open) return;
    shownBefore.current = open;
    root.current?.focus({ preventScroll: true }); // the button that had the focus is gone
    root.current?.previousElementSibling?.scrollIntoView({ block: "end" }); // the page's heading
  }, [open]);

  const close = async () => {
    await list.reload();
    setOpen(undefined);
  };
  const setEnabled = async (ruleId: string, enabled: boolean) => {
    await saveEdit("automod.update", { communityId, ruleId }, { enabled: !enabled }, { enabled }).catch(toastFailure);
    await list.reload();
  };
  return (
    <div ref={root} tabIndex={-1} class={css.view}>
      {open ? (
        <RuleEditor communityId={communityId} stored={open} onClose={close} />
      ) : (
        <div class={css.form}>
          <p class={css.lead}>
            {text.autoMod.lead} <HelpLink to="moderators/automod" />
          </p>
          <LoadError of={list} />
          {list.value?.length === 0 && <p class={css.none}>{text.autoMod.none}</p>}
          <Rows>
            {list.value?.map((rule) => (
              <Row
                key={rule.id}
                start={<Icon of={kinds[rule.kind].icon} />}
                title={rule.name}
                hint={describeActions(rule)}
              >
                <Switch label={rule.name} checked={rule.enabled} onChange={(enabled) => setEnabled(rule.id, enabled)} />
                <IconButton icon={Pencil} label={text.autoMod.edit(rule.name)} onClick={() => setOpen(rule)} />
              </Row>
            ))}
          </Rows>
          <section class={css.section}>
            <h2>{text.autoMod.add}</h2>
            <Rows>
              {(Object.keys(kinds) as Kind[]).map((kind) => {
                const { name, hint } = text.autoMod.kinds[kind];
                return (
                  <Row key={kind} start={<Icon of={kinds[kind].icon} />} title={name} hint={hint}>
                    <IconButton icon={Plus} label={text.autoMod.addKind(name)} onClick={() => setOpen(newRule(kind))} />
                  </Row>
                );
              })}
            </Rows>
          </section>
        </div>
      )}
    </div>
  );
}

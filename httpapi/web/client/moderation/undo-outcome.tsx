import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import type { UndoGroup, UndoLink } from "../sdk/types";
import { text } from "../text";
import { number } from "../text/format";
import * as css from "./audit.module.css";
import { labelsByKind } from "./audit-kinds";

const maxNames = 5;

export const countOf = (groups: UndoGroup[]) => groups.reduce((sum, { count }) => sum + count, 0);

const comesBack = ({ state }: UndoGroup) => state === "POSSIBLE";

/** What was undone before, or changed again by someone else, has no outcome. */
export const isLost = ({ state }: UndoGroup) => state !== "POSSIBLE" && state !== "GONE";

/** Corrects a preview by what has failed. */
export const afterFailures = (groups: UndoGroup[], failed: UndoGroup[]): UndoGroup[] => [
  ...groups.flatMap((group) => {
    const failures = countOf(failed.filter(({ kind }) => kind === group.kind));
    if (comesBack(group)) return group.count > failures ? { ...group, count: group.count - failures } : [];
    return failed.some(({ kind, state }) => kind === group.kind && state === group.state) ? [] : group;
  }),
  ...failed,
];

export const Groups = ({ groups, isDone }: { groups: UndoGroup[]; isDone: boolean }) => (
  <>
    {!isDone && groups.some((group) => comesBack(group) && group.kind.endsWith(".create")) && (
      <p>{text.undo.createdNote}</p>
    )}
    <Section title={isDone ? text.undo.cameBack : text.undo.comesBack} groups={groups.filter(comesBack)} />
    <Section title={text.undo.lost} groups={groups.filter(isLost)} />
  </>
);

/** Groups with the same label, such as the failures of several requests, are one row. */
function Section({ title, groups }: { title: string; groups: UndoGroup[] }) {
  if (groups.length === 0) return null;
  const labels: Record<string, string> = labelsByKind(text.audit.communityKinds);
  const labelOf = ({ kind }: UndoGroup) => labels[kind] ?? kind;
  return (
    <section class={css.undoGroups}>
      <h3>{title}</h3>
      <Rows>
        {[...new Set(groups.map(labelOf))].map((label) => {
          const alike = groups.filter((group) => labelOf(group) === label);
          const hints = [...new Set(alike.flatMap((group) => group.names))].slice(0, maxNames);
          if (hints.length === maxNames && countOf(alike) > maxNames) hints.push("…");
          if (alike.some(({ state }) => state === "REFUSED")) hints.push(text.undo.refused);
          return (
            <Row key={label} title={label} hint={hints.join(" · ")}>
              {number(countOf(alike))}
            </Row>
          );
        })}
      </Rows>
    </section>
  );
}

interface LinksProps {
  links?: UndoLink[];
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

/** Lets an owner choose the invites and webhooks whose old links work again. */
export const Links = ({ links, chosen, onChange }: LinksProps) =>
  links ? (
    <section class={css.undoGroups}>
      <h3>{text.undo.links}</h3>
      <p>{text.undo.linksNote}</p>
      <Rows>
        {links.map(({ id, kind, name }) => (
          <SwitchRow
            key={id}
            label={name}
            hint={text.trash.summaries[kind === "INVITE" ? kind : "WEBHOOK"]}
            checked={chosen.includes(id)}
            onChange={(isOn) => onChange(isOn ? [...chosen, id] : chosen.filter((other) => other !== id))}
          />
        ))}
      </Rows>
    </section>
  ) : null;

/** Reminds of the webhooks that don't work yet. */
export function WithoutUrl({ links = [] }: { links?: UndoLink[] }) {
  const webhooks = links.filter(({ kind }) => kind === "WEBHOOK");
  if (webhooks.length === 0) return null;
  return (
    <section class={css.undoGroups}>
      <h3>{text.trash.kinds.WEBHOOK}</h3>
      <Rows>
        {webhooks.map(({ id, name }) => (
          <Row key={id} title={name} hint={text.trash.effects.WEBHOOK} />
        ))}
      </Rows>
    </section>
  );
}

import { direction } from "../parts/direction";
import { permissionNameOf } from "../role/permissions";
import type { AuditChange, AuditEntry } from "../sdk/types";
import { language, languages, text } from "../text";
import { formatDuration } from "../text/duration";
import { bytes, moment, number, weekdayName } from "../text/format";
import * as css from "./audit.module.css";

/** Returns the name of a user, role, channel, category or community, if it is known. */
type NameOf = (id: string) => string | undefined;

/** Changes whose JSON is longer than this start out collapsed. */
const maxOpenLength = 400;
const zeroId = "00000000-0000-0000-0000-000000000000";

/** The old and new values of an entry. */
export function Changes({ entry, nameOf }: { entry: AuditEntry; nameOf: NameOf }) {
  // The title says these already.
  const changes = entry.changes.filter(
    ({ field, before, after }) => field !== "member" && (field !== "name" || !entry.targetName || (before && after)),
  );
  if (changes.length === 0) return null;
  const list = (
    <dl class={css.changes}>
      {changes.map((change) => (
        <Change key={`${change.field} ${change.of}`} change={change} nameOf={nameOf} />
      ))}
    </dl>
  );
  if (JSON.stringify(changes).length <= maxOpenLength) return list;
  return (
    <details>
      <summary>{text.audit.details}</summary>
      {list}
    </details>
  );
}

const labelIn = (labels: Record<string, string>, key: string) => (Object.hasOwn(labels, key) ? labels[key] : undefined);

function Change({ change, nameOf }: { change: AuditChange; nameOf: NameOf }) {
  const { field, of, before, after, omitted } = change;
  const label = labelIn(text.audit.fields, field) ?? field;
  const whose = of && (of === zeroId ? text.audit.everyone : nameOf(of) || text.audit.deleted);
  const isSet = Array.isArray(before ?? after) && !field.endsWith("Order");
  return (
    <div>
      <dt>{whose ? text.audit.fieldLabelFor({ field: label, name: whose }) : text.audit.fieldLabel(label)}</dt>{" "}
      <dd>
        {before !== undefined && (
          <del>
            {isSet && "− "}
            {describe(field, before, nameOf)}
          </del>
        )}
        {before !== undefined && after !== undefined && (isSet ? " " : direction() > 0 ? " → " : " ← ")}
        {after !== undefined && (
          <ins>
            {isSet && "+ "}
            {describe(field, after, nameOf)}
          </ins>
        )}
        {omitted && ` ${text.audit.omitted(omitted)}`}
      </dd>
    </div>
  );
}

/** Writes a value for people. The end of the field's name says its unit. */
function describe(field: string, value: unknown, nameOf: NameOf): string {
  if (Array.isArray(value)) {
    const items = new Set(value.map((item) => describe(field, item, nameOf)));
    return new Intl.ListFormat(language, { style: "narrow" }).format(items);
  }
  if (typeof value === "boolean") return value ? text.audit.yes : text.audit.no;
  if (typeof value === "number") return describeNumber(field, value);
  if (!value) return text.audit.empty;
  if (typeof value === "string") return describeText(field, value, nameOf);
  const { name } = value as { name?: string };
  return (
    name ??
    Object.values(value)
      .map((part) => describe(field, part, nameOf))
      .join(" ")
  );
}

function describeNumber(field: string, value: number): string {
  if (field === "port") return `${value}`;
  if (field === "repeatWeekdays") return weekdayName(value);
  if (field === "repeatWeek" && value < 0) return text.audit.lastWeek;
  if (field.endsWith("Bytes")) return bytes(value);
  if (field.endsWith("Seconds")) return formatDuration(value);
  if (field.endsWith("Hours")) return formatDuration(value * 3600);
  return field.endsWith("Days") ? formatDuration(value * 86_400) : number(value);
}

/** Other fields can have text that a user has typed, which stays as it is even if it looks like a constant. */
const fieldsWithConstants = new Set([
  "channelType",
  "defaultSort",
  "eventStatus",
  "image",
  "kind",
  "registrationMode",
  "repeat",
  "status",
]);
const fieldsWithIds = /^(category|channel|joinChannel|communities|createdBy|members|roles|roleOrder|userId|\w+Ids)$/;

function describeText(field: string, value: string, nameOf: NameOf): string {
  if (fieldsWithConstants.has(field)) return labelIn(text.audit.values, value) ?? value;
  if (field === "defaultNotificationLevel") return labelIn(text.notice.levels, value) ?? value;
  if (field === "audience") return text.guard.audiences[value as "OPEN"]?.name ?? value;
  if (field === "trashKind") return labelIn(text.trash.kinds, value) ?? value;
  if (/^(language|pageLanguage)$/.test(field)) return languages.find(({ code }) => code === value)?.name ?? value;
  if (field.endsWith("File")) return text.audit.image;
  if (/(At|Dates|Since|Until)$/.test(field) && Date.parse(value)) return moment(value);
  if (fieldsWithIds.test(field)) return value === zeroId ? text.audit.hidden : nameOf(value) || text.audit.deleted;
  if (field === "allowed" || field === "denied") return labelIn(text.override.actions, value) ?? permissionName(value);
  return field === "permissions" ? permissionName(value) : value;
}

const permissionName = (action: string) => permissionNameOf(action) ?? labelIn(text.audit.values, action) ?? action;

import { TextArea } from "../parts/field";
import { SelectField } from "../parts/select";
import { maxTopic, maxUserLimit } from "../sdk/limits";
import { categoriesIn } from "../state/category";
import { text } from "../text";
import { formatDuration } from "../text/duration";

/** The options for slow mode, in seconds. The server allows up to 6 hours. */
const delays = [0, 5, 10, 30, 60, 300, 900, 3600, 21600];

/** The field for slow mode: how long members must wait between two messages. */
export function SlowMode({ value, onChange }: { value: number; onChange: (seconds: number) => void }) {
  const choices = delays.includes(value) ? delays : [...delays, value].sort((a, b) => a - b);
  return (
    <SelectField
      label={text.channel.slowMode}
      hint={text.channel.slowModeHint}
      value={String(value)}
      options={choices.map((s) => ({ value: String(s), name: s ? formatDuration(s) : text.common.off }))}
      onChange={(seconds) => onChange(Number(seconds))}
    />
  );
}

/** The field for how many members fit into a voice channel. 0 means any number. */
export const UserLimit = ({ value, onChange }: { value: number; onChange: (limit: number) => void }) => (
  <SelectField
    label={text.channel.userLimit}
    hint={text.channel.userLimitHint}
    value={String(value)}
    options={Array.from({ length: maxUserLimit + 1 }, (_, n) => ({
      value: String(n),
      name: n ? String(n) : text.channel.noUserLimit,
    }))}
    onChange={(limit) => onChange(Number(limit))}
  />
);

interface TextProps {
  value: string;
  onChange: (value: string) => void;
}

export const TopicField = ({ value, onChange }: TextProps) => (
  <TextArea
    name="topic"
    label={text.channel.topic}
    hint={text.channel.topicHint}
    rows={2}
    maxLength={maxTopic}
    value={value}
    onInput={(event) => onChange(event.currentTarget.value)}
  />
);

/** The choice of a category, if the community has any. The value is empty for none. */
export function CategoryField({ communityId, ...field }: TextProps & { communityId: string }) {
  const options = (categoriesIn(communityId).value ?? []).map(({ id, name }) => ({ value: id, name }));
  if (options.length === 0) return null;
  return (
    <SelectField
      label={text.channel.category}
      options={[{ value: "", name: text.channel.noCategory }, ...options]}
      {...field}
    />
  );
}

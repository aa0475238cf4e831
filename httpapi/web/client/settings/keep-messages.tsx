import { formatDays, Period } from "../parts/period";
import { instance } from "../state/me";
import { text } from "../text";

interface Props {
  /** In days; null: for ever. */
  value: number | null;
  onChange: (value: number | null) => void;
}

/** The field for how long a community or a channel keeps messages. */
export function KeepMessages({ value, onChange }: Props) {
  const serverLimit = instance.value?.messageRetentionDays;
  const hint = serverLimit
    ? `${text.community.keepMessagesHint} ${text.community.serverKeeps(formatDays(serverLimit))}`
    : text.community.keepMessagesHint;
  return (
    <Period
      label={text.community.keepMessages}
      hint={hint}
      endless={text.moderation.forEver}
      value={value}
      onChange={onChange}
    />
  );
}

/** How long a community or a channel keeps the files of messages. */
export function KeepFiles(props: Props) {
  return (
    <Period
      label={text.community.keepFiles}
      hint={text.community.keepFilesHint}
      endless={text.community.withMessages}
      {...props}
    />
  );
}

import { formatDays, Period } from "../parts/period";
import { instance } from "../state/me";
import { manage } from "../text/managing";

interface Props {
  /** In days; null: for ever. */
  value: number | null;
  onChange: (value: number | null) => void;
}

/** The field for how long a community or a channel keeps messages. */
export function KeepMessages({ value, onChange }: Props) {
  const serverLimit = instance.value?.messageRetentionDays;
  const hint = serverLimit
    ? `${manage.keepMessagesHint} ${manage.serverKeeps(formatDays(serverLimit))}`
    : manage.keepMessagesHint;
  return <Period label={manage.keepMessages} hint={hint} endless={manage.forEver} value={value} onChange={onChange} />;
}

/** How long a community or a channel keeps the files of messages. */
export function KeepFiles(props: Props) {
  return <Period label={manage.keepFiles} hint={manage.keepFilesHint} endless={manage.withMessages} {...props} />;
}

import { Globe } from "lucide";
import { Icon } from "../parts/icon";
import { channelOf } from "../state/channel";
import { isPublished } from "../state/permission";
import { text } from "../text";
import * as css from "./dock.module.css";

/** Stands at the text boxes of a published channel, also while it is hidden and its pages are offline. */
export function PublicNote({ channelId }: { channelId: string }) {
  const channel = channelOf(channelId);
  if (!channel?.publication) return null;
  const note = isPublished(channel) ? text.publication.note : text.publication.pausedNote;
  return (
    <p class={css.note} role="status">
      <Icon of={Globe} />
      <span>
        {note} <a href="/settings/privacy">{text.publication.privacyLink}</a>
      </span>
    </p>
  );
}

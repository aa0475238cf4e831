import { Globe } from "lucide";
import { Icon } from "../parts/icon";
import { channelOf } from "../state/channel";
import { isPublished } from "../state/permission";
import { text } from "../text";
import * as css from "./dock.module.css";

/** Stands at each text box of a published channel. */
export const PublicNote = ({ channelId }: { channelId: string }) =>
  isPublished(channelOf(channelId)) ? (
    <p class={css.note} role="status">
      <Icon of={Globe} />
      <span>
        {text.publication.note} <a href="/settings/privacy">{text.publication.privacyLink}</a>
      </span>
    </p>
  ) : null;

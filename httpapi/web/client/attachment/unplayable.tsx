import { Download } from "lucide";
import { Icon } from "../parts/icon";
import { text } from "../text";
import * as css from "./attachments.module.css";

/** Says why a video or sound doesn't play, and offers it as a download. */
export const Unplayable = ({ source, name, notice }: { source: string; name: string; notice: string }) => (
  <a class={css.file} href={source} download={name}>
    <span class={css.icon}>
      <Icon of={Download} />
    </span>
    <span class={css.about}>
      <b>{text.message.download(name)}</b>
      <small role="alert">{notice}</small>
    </span>
  </a>
);

import { Check, Copy } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { text } from "../text";
import { Button } from "./button";
import { copyText } from "./clipboard";
import * as css from "./copy-field.module.css";
import { TextField } from "./field";
import { LocalLinkWarning } from "./local-link-warning";

interface Props {
  label: string;
  hint?: string;
  value: string;
}

/** A text that can't be changed, such as a link, with a button that copies it. */
export function CopyField({ label, hint, value }: Props) {
  const [copied, setCopied] = useState(false);
  useEffect(() => setCopied(false), [value]);
  const copy = async () => setCopied(await copyText(value));
  return (
    <div class={css.copy}>
      <TextField name="copy" label={label} hint={hint} value={value} readOnly />
      <Button icon={copied ? Check : Copy} onClick={copy}>
        <span aria-live="polite">{copied ? text.common.copied : text.common.copy}</span>
      </Button>
      <LocalLinkWarning link={value} />
    </div>
  );
}

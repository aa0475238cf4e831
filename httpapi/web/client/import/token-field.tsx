import type { ComponentProps } from "preact";
import { TextField } from "../parts/field";
import { text } from "../text";

export const TokenField = (props: Pick<ComponentProps<typeof TextField>, "error" | "onInput">) => (
  <TextField
    type="password"
    name="token"
    label={text.imports.moving.token}
    hint={text.imports.moving.tokenHint}
    autocomplete="new-password"
    required
    {...props}
  />
);

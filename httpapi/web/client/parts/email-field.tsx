import { text } from "../text";
import { TextField } from "./field";

/** A field named "email". It doesn't have that type, because browsers would then refuse addresses with accents. */
export const EmailField = (props: { label: string; hint?: string; error?: string }) => (
  <TextField
    name="email"
    inputMode="email"
    autocomplete="email"
    autocapitalize="none"
    spellcheck={false}
    pattern=".+@.+"
    title={text.form.email}
    required
    {...props}
  />
);

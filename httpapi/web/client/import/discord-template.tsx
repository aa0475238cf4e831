import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, FormActions } from "../parts/form";
import { importFromDiscord } from "../state/import";
import { text } from "../text";
import * as css from "./new-import.module.css";

export const DiscordTemplate = () => (
  <Form submit={({ template }) => importFromDiscord({ template })}>
    {({ errors, busy }) => (
      <>
        <p class={css.about}>{text.imports.moving.templateNote}</p>
        <TextField
          name="template"
          label={text.imports.moving.templateLink}
          error={errors.template}
          placeholder="https://discord.new/"
          autocomplete="off"
          required
        />
        <FormActions>
          <Button type="submit" kind="primary" disabled={busy}>
            {text.imports.moving.preview}
          </Button>
        </FormActions>
      </>
    )}
  </Form>
);

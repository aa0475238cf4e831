import { TextArea } from "../parts/field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { toast } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { maxTerms } from "../sdk/limits";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { PageHead } from "../settings/table";
import { instance } from "../state/me";
import { mayOnServer } from "../state/permission";
import { termsPath } from "../state/terms";
import { text } from "../text";

/** The page on which admins write the server's terms. */
export function Terms() {
  const terms = useRead("settings", "instance.terms", {});
  const draft = useDraft({ text: terms.value?.text ?? "" });
  const save = async () => {
    const saved = await draft.save("instance.setTerms", {});
    terms.set(saved);
    draft.reset();
    instance.value &&= { ...instance.value, hasTerms: saved.text !== "" };
    toast(text.form.saved);
  };
  return (
    <>
      <PageHead title={text.terms.edit} note={text.terms.note} />
      {terms.value ? (
        <Form submit={save}>
          {({ errors }) => (
            <>
              {/* No maxLength, which would silently cut a pasted text. */}
              <TextArea
                {...draft.field("text")}
                label={text.terms.text}
                hint={text.terms.hint(maxTerms)}
                error={errors.text}
                disabled={!mayOnServer("UPDATE_INSTANCE_SETTINGS")}
                rows={18}
              />
              {termsPath() && (
                <a class={page.help} href={termsPath()} target="_blank" rel="noopener">
                  {text.terms.open}
                </a>
              )}
              <SaveBar {...draft.bar} />
            </>
          )}
        </Form>
      ) : (
        <LoadError of={terms} />
      )}
    </>
  );
}

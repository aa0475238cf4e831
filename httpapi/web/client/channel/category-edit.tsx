import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxCategoryName } from "../sdk/limits";
import type { Category } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { categoriesIn } from "../state/category";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { DialogWithPermissions } from "./permission-tabs";

interface Props {
  communityId: string;
  /** Undefined for a new category. */
  category?: Category;
  onClose: () => void;
}

/** The dialog that creates a category or changes its settings. */
export function EditCategory({ communityId, category, onClose }: Props) {
  const draft = useDraft({ name: categoriesIn(communityId).value?.find(({ id }) => id === category?.id)?.name ?? "" });
  const submit = async ({ name = "" }: Values) => {
    if (category) await draft.save("category.rename", { communityId, id: category.id });
    else await command("category.create", { communityId, name });
    if (category) draft.reset();
    else onClose();
  };
  const form = (
    <Form submit={submit}>
      {({ errors, busy }) => (
        <>
          <TextField
            {...draft.field("name")}
            label={text.channel.categoryName}
            hint={category ? undefined : text.channel.newCategoryHint}
            error={errors.name}
            required
            maxLength={maxCategoryName}
            autocomplete="off"
          />
          {category ? (
            <SaveBar {...draft.bar} />
          ) : (
            <SubmitActions label={text.channel.newCategory} disabled={busy} onCancel={onClose} />
          )}
        </>
      )}
    </Form>
  );
  return category ? (
    <DialogWithPermissions title={text.channel.categorySettings} of={category} onClose={onClose}>
      {mayInCommunity("UPDATE_CHANNEL", communityId) && form}
    </DialogWithPermissions>
  ) : (
    <Dialog title={text.channel.newCategory} onClose={onClose}>
      {form}
    </Dialog>
  );
}

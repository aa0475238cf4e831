import { Dialog } from "../parts/dialog";
import { actions, keyNamesOf } from "../state/shortcut";
import { text } from "../text";
import * as css from "./sheet.module.css";

/** The dialog with all keyboard shortcuts. */
export function Sheet({ onClose }: { onClose: () => void }) {
  const otherKeys = [
    { keys: "F6", name: () => text.find.nextRegion },
    { keys: "Shift+F6", name: () => text.find.previousRegion },
    { keys: "Ctrl+Z", name: () => text.trash.undoShortcut },
    { keys: "ArrowUp+ArrowDown", name: () => text.find.moveInList },
    { keys: "Enter", name: () => text.find.send },
    { keys: "Shift+Enter", name: () => text.find.newLine },
    { keys: "Escape", name: () => text.find.closeIt },
  ];
  const all = [...actions.filter(({ keys }) => keys), ...otherKeys];
  return (
    <Dialog title={text.find.shortcuts} onClose={onClose}>
      <dl class={css.sheet}>
        {all.map(({ keys, name }) => (
          <div key={keys}>
            <dt>{name()}</dt>
            <dd>
              {keyNamesOf(keys).map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}

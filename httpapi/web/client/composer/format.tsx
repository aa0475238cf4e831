import { Bold, Code, EyeOff, Italic, Strikethrough, Type } from "lucide";
import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import { text } from "../text";
import * as css from "./composer.module.css";
import type { EditorControl } from "./editor";

/** A button with a menu of formats for the selected text. */
export function FormatButton({ editor }: { editor: RefObject<EditorControl | null> }) {
  const [anchor, setAnchor] = useState<Element>();
  const chosenMark = useRef("");
  // The menu returns the focus to the text box when it closes. Only then the selected text can be changed.
  useEffect(() => {
    if (anchor || !chosenMark.current) return;
    editor.current?.wrap(chosenMark.current);
    chosenMark.current = "";
  }, [anchor]);
  const formats = [
    { icon: Bold, name: text.message.bold, mark: "**", keys: "B" },
    { icon: Italic, name: text.message.italic, mark: "*", keys: "I" },
    { icon: Strikethrough, name: text.message.strike, mark: "~~" },
    { icon: Code, name: text.message.code, mark: "`" },
    { icon: EyeOff, name: text.message.spoiler, mark: "||" },
  ];
  return (
    <>
      <IconButton
        icon={Type}
        class={css.format}
        label={text.message.format}
        aria-expanded={!!anchor}
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && (
        <Menu anchor={anchor} label={text.message.format} onClose={() => setAnchor(undefined)}>
          {formats.map(({ icon, name, mark, keys }) => (
            <MenuItem
              key={mark}
              icon={icon}
              onClick={() => {
                chosenMark.current = mark;
                setAnchor(undefined);
              }}
            >
              {name}
              {keys && (
                <span class={css.keys}>
                  <bdi dir="ltr">
                    <kbd>{text.find.key.Ctrl}</kbd> <kbd>{keys}</kbd>
                  </bdi>
                </span>
              )}
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
}

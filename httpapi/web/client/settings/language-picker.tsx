import { Languages } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { reveal } from "../parts/reveal";
import { Select } from "../parts/select";
import { toast } from "../parts/toast";
import { isInCall } from "../state/call";
import { chooseLanguage, shouldFocusPicker } from "../state/language";
import { language, languageFor, languageKey, text } from "../text";
import { recall } from "../wire/memory";
import { languageOptions } from "./language-options";
import * as css from "./language-picker.module.css";

/** A change reloads the page. It needs a button, because arrow keys choose each option that they pass. */
export function LanguagePicker() {
  const [saved, setSaved] = useState(recall(languageKey) ?? "");
  const [chosen, setChosen] = useState(saved);
  const picker = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!shouldFocusPicker.value) return;
    shouldFocusPicker.value = false;
    reveal(picker.current);
    picker.current?.querySelector("select")?.focus();
  }, [shouldFocusPicker.value]);
  const save = () => {
    chooseLanguage(chosen);
    setSaved(chosen);
    if (isInCall.value) toast(text.call.languageLater);
    else location.reload(); // modules read their texts only once
  };
  // The page keeps its language if the choice was saved offline, in a call or in another tab.
  const canApply = languageFor(saved) !== language && !isInCall.value;
  return (
    <div ref={picker} class={css.picker}>
      <Icon of={Languages} />
      <Select
        label={text.account.language}
        value={chosen}
        options={[{ value: "", name: text.account.automatic }, ...languageOptions(saved)]}
        onChange={setChosen}
      />
      {(chosen !== saved || canApply) && (
        <Button kind="primary" onClick={save}>
          {text.common.save}
        </Button>
      )}
    </div>
  );
}

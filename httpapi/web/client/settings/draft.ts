import { useState } from "preact/hooks";
import { isSame, type Name, saveEdit, type Target } from "./edit";

/** The values of a form while the user edits them. Fields that the user hasn't touched follow `saved`. */
export function useDraft<T extends object>(saved: T, firstEdits: Partial<T> = {}) {
  /** `bases` has what each edited field was when the user began to change it. */
  const [{ edits, bases }, setState] = useState({ edits: firstEdits, bases: {} as Partial<T> });
  const [conflicts] = useState(() => new Map<string, unknown>());
  const values: T = { ...saved, ...edits };
  const before: T = { ...saved, ...bases };
  const changed = Object.entries(edits).filter(
    ([key, value]) => !isSame(value, saved[key as keyof T]) && !isSame(value, before[key as keyof T]),
  );
  const set = (next: Partial<T>) =>
    setState((state) => {
      const bases = { ...state.bases };
      for (const key of Object.keys(next) as (keyof T)[]) {
        const isPending = key in bases && !isSame(state.edits[key], saved[key]);
        if (!isPending) bases[key] = saved[key];
      }
      return { edits: { ...state.edits, ...next }, bases };
    });
  const reset = () => {
    setState({ edits: {}, bases: {} });
    conflicts.clear();
  };
  return {
    values,
    changes: Object.fromEntries(changed) as Partial<T>,
    set,
    reset,
    /** Sends the changes. `fieldsOf` turns values, both the old and the new ones, into fields of the request. */
    save: async <N extends Name>(name: N, target: Target<N>, fieldsOf = (of: T): object | Promise<object> => of) =>
      saveEdit(name, target, await fieldsOf(before), await fieldsOf(values), conflicts),
    /** The props of a SaveBar. */
    bar: { changes: changed.length, onUndo: reset },
    /** The props of a control that reports its value. */
    control: <K extends keyof T>(key: K) => ({
      value: values[key] as T[K],
      onChange: (value: T[K]) => set({ [key]: value } as T),
    }),
    /** The props of a text field. */
    field: (name: keyof T & string) => ({
      name,
      value: String(values[name]),
      onInput: (event: { currentTarget: { value: string } }) => set({ [name]: event.currentTarget.value } as T),
    }),
  };
}

import { useState } from "preact/hooks";

/** The values of a form while the user edits them. Fields that the user hasn't touched follow `saved`. */
export function useDraft<T extends object>(saved: T) {
  const [edits, setEdits] = useState<Partial<T>>({});
  const changed = Object.entries(edits).filter(([key, value]) => saved[key as keyof T] !== value);
  const values = { ...saved, ...edits };
  const set = (next: Partial<T>) => setEdits((before) => ({ ...before, ...next }));
  const reset = () => setEdits({});
  return {
    values,
    changes: Object.fromEntries(changed) as Partial<T>,
    set,
    reset,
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

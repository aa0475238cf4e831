import { Plus, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { FormActions } from "../parts/form";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { maxApplicationQuestion, maxApplicationQuestions } from "../sdk/limits";
import type { ApprovalSettings } from "../sdk/types";
import { text } from "../text";

interface Props {
  value: ApprovalSettings;
  onChange: (value: ApprovalSettings) => void;
}

/** Whether new members must apply, and what they are asked. */
export function ApprovalFields({ value: { required, questions }, onChange }: Props) {
  const setQuestions = (next: string[]) => onChange({ required, questions: next });
  const add = () => {
    setQuestions([...questions, ""]);
    requestAnimationFrame(() => document.getElementsByName(`question${questions.length}`)[0]?.focus());
  };
  return (
    <>
      <Rows>
        <SwitchRow
          label={text.application.require}
          hint={text.application.requireHint}
          checked={required}
          onChange={(checked) => onChange({ required: checked, questions })}
        />
      </Rows>
      {required &&
        questions.map((question, index) => (
          <TextField
            key={index}
            name={`question${index}`}
            label={text.application.question(index + 1)}
            value={question}
            maxLength={maxApplicationQuestion}
            autocomplete="off"
            onInput={({ currentTarget }) =>
              setQuestions(questions.map((old, at) => (at === index ? currentTarget.value : old)))
            }
            end={
              <IconButton
                icon={X}
                label={text.application.removeQuestion(index + 1)}
                onClick={() => setQuestions(questions.filter((_, at) => at !== index))}
              />
            }
          />
        ))}
      {required && questions.length < maxApplicationQuestions && (
        <FormActions>
          <Button icon={Plus} onClick={add}>
            {text.application.addQuestion}
          </Button>
        </FormActions>
      )}
    </>
  );
}

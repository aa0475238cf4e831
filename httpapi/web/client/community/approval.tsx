import { Plus, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { FormActions } from "../parts/form";
import { maxApplicationQuestion, maxApplicationQuestions } from "../sdk/limits";
import { text } from "../text";

/** What applicants are asked. */
export function Questions({ questions, onChange }: { questions: string[]; onChange: (questions: string[]) => void }) {
  const add = () => {
    onChange([...questions, ""]);
    requestAnimationFrame(() => document.getElementsByName(`question${questions.length}`)[0]?.focus());
  };
  return (
    <>
      {questions.map((question, index) => (
        <TextField
          key={index}
          name={`question${index}`}
          label={text.application.question(index + 1)}
          value={question}
          maxLength={maxApplicationQuestion}
          autocomplete="off"
          onInput={({ currentTarget }) =>
            onChange(questions.map((old, at) => (at === index ? currentTarget.value : old)))
          }
          end={
            <IconButton
              icon={X}
              label={text.application.removeQuestion(index + 1)}
              onClick={() => onChange(questions.filter((_, at) => at !== index))}
            />
          }
        />
      ))}
      {questions.length < maxApplicationQuestions && (
        <FormActions>
          <Button icon={Plus} onClick={add}>
            {text.application.addQuestion}
          </Button>
        </FormActions>
      )}
    </>
  );
}

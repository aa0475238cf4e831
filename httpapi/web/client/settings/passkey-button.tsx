import { KeyRound } from "lucide";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { supportsPasskeys } from "./passkey";

interface Props {
  label: string;
  action: () => Promise<unknown>;
  autofocus?: boolean;
}

/** A button for an action that needs a passkey, with its failure below. Without support for passkeys it shows nothing. */
export const PasskeyButton = ({ label, action, autofocus }: Props) =>
  supportsPasskeys() ? (
    <Form submit={action}>
      {() => (
        <Button type="submit" size="large" wide icon={KeyRound} autofocus={autofocus}>
          {label}
        </Button>
      )}
    </Form>
  ) : null;

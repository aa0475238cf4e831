import { KeyRound } from "lucide";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { supportsPasskeys } from "./passkey";

/** A button for an action that needs a passkey, with its failure below. Without support for passkeys it shows nothing. */
export const PasskeyButton = ({ label, action }: { label: string; action: () => Promise<unknown> }) =>
  supportsPasskeys() ? (
    <Form submit={action}>
      {() => (
        <Button type="submit" size="large" wide icon={KeyRound}>
          {label}
        </Button>
      )}
    </Form>
  ) : null;

import type { ContactAlert } from "../sdk/types";
import { text } from "../text";
import { moment } from "../text/format";

/** Says why the budget for first contacts has raised an alert. */
export const ContactFacts = ({ unanswered, accountCreatedAt }: ContactAlert) => (
  <p>
    {text.firstContact.alert} {unanswered > 0 && text.firstContact.unanswered(unanswered)}{" "}
    {text.firstContact.accountCreated(moment(accountCreatedAt))}
  </p>
);

import { ConnectionTest } from "../call/connection-test";
import { useRead } from "../parts/use-load";
import { PageHead } from "../settings/table";
import { text } from "../text";

/** The page on which operators find out which port or setting calls are missing. */
export function Calls() {
  const nodes = useRead("settings", "console.get", {}).value?.nodes; // without them, nodes have only numbers
  return (
    <>
      <PageHead title={text.instance.calls} note={text.connectionTest.operatorNote} />
      <ConnectionTest forOperator nodes={nodes} />
    </>
  );
}

import { Button } from "../parts/button";
import { text } from "../text";
import { ignoreAddressWarning, useAddressCheck } from "./address-check";
import { Warning } from "./storage-warnings";

/** Explains why the media address looks wrong. */
export function AddressWarning() {
  const check = useAddressCheck();
  if (!check?.warning) return null;
  const words = text.connectionTest;
  const ignore = (
    <Button size="small" onClick={ignoreAddressWarning}>
      {words.ignoreWarning}
    </Button>
  );
  return (
    <Warning title={words.addressWarning} help="voice#address-warnings" action={ignore}>
      {check.warning === "UNRESOLVED" && words.addressHints.UNRESOLVED(check.host)}
      {check.warning === "PRIVATE" && words.addressHints.PRIVATE(check.address)}
      {check.warning === "MISMATCH" &&
        words.addressHints.MISMATCH({ address: check.address, urlAddress: check.urlAddress })}
    </Warning>
  );
}

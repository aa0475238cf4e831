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
      {words.addressHints[check.warning](check.warning === "UNRESOLVED" ? check.host : check.address, check.urlAddress)}
    </Warning>
  );
}

import type { MediaAddressCheck } from "../sdk/types";
import { rest } from "../wire/rest";

/** Uses HTTP, because the server recognizes a CDN by the headers of the request. */
export const checkMediaAddress = () => rest<MediaAddressCheck>("GET", "/api/voice/diagnostics/media-address");

import { rest } from "../wire/rest";
import type { MediaAddressCheck } from "../wire/types";

/** Uses HTTP, because the server recognizes a CDN by the headers of the request. */
export const checkMediaAddress = () => rest<MediaAddressCheck>("GET", "/api/voice/diagnostics/media-address");

import type { Failure } from "../sdk/failure";
import { newUuid } from "../sdk/uuid";
import { recall, remember } from "../wire/memory";

/**
 * Submits a form that creates a message. If the answer is lost and the user submits the same content again, even after a
 * reload, the server stores no second message.
 */
export async function sendOnce<Content, Reply>(
  form: string,
  content: Content,
  send: (request: Content & { nonce: string; delayed: boolean }) => Promise<Reply>,
): Promise<Reply> {
  const storageKey = `draft:sent:${form}`;
  const json = JSON.stringify(content);
  const [earlierNonce = "", earlierJson] = recall(storageKey)?.split("\n") ?? [];
  const delayed = earlierJson === json;
  const nonce = delayed ? earlierNonce : newUuid();
  remember(storageKey, `${nonce}\n${json}`);
  try {
    const reply = await send({ ...content, nonce, delayed });
    remember(storageKey, undefined);
    return reply;
  } catch (failure) {
    if (!(failure as Failure).temporary) remember(storageKey, undefined);
    throw failure;
  }
}

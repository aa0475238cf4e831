/** Equal requests that wait for their answers. */
interface Waiting {
  count: number;
  newest: Promise<unknown>;
}

/** The server may answer the first of two equal requests last, and the page must not go back to older data. */
export class NewestAnswers {
  readonly #waitingByRequest = new Map<string, Waiting>();

  /**
   * Waits for the answer to a request. If an equal request was sent later, it returns the answer to that one. So callers
   * can share an answer, and must not change it.
   */
  async of<T>(request: string, answer: Promise<T>): Promise<T> {
    const waiting = this.#waitingByRequest.get(request) ?? { count: 0, newest: answer };
    this.#waitingByRequest.set(request, waiting);
    waiting.count++;
    waiting.newest = answer;
    let awaited = answer;
    await answer.catch(() => undefined);
    while (awaited !== waiting.newest) {
      awaited = waiting.newest as Promise<T>;
      await awaited.catch(() => undefined);
    }
    if (--waiting.count === 0) this.#waitingByRequest.delete(request);
    return awaited;
  }
}

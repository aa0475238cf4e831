// The functions of Node that the tests use. Node's own types would replace some types of browsers, such as that of
// timers.
declare module "node:test" {
  export function test(name: string, run: () => void | Promise<void>): void;
  /** Timers that run when the test says so. */
  export const mock: {
    timers: { enable(which: { apis: "setTimeout"[] }): void; tick(ms: number): void; reset(): void };
  };
}
declare module "node:assert/strict" {
  const assert: {
    ok(value: unknown, message?: string): asserts value;
    equal(got: unknown, want: unknown, message?: string): void;
    rejects(promise: Promise<unknown>, isExpected: (reason: never) => boolean): Promise<void>;
    deepEqual(got: unknown, want: unknown, message?: string): void;
  };
  export default assert;
}
declare module "node:fs" {
  export function readFileSync(path: URL, encoding: "utf8"): string;
}
declare module "node:vm" {
  export class Script {
    constructor(code: string);
    runInNewContext(globals: object): unknown;
  }
}

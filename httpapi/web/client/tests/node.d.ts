// The functions of Node that the tests and text/check use. Node's own types would replace some types of browsers, such
// as that of timers.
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
    throws(run: () => unknown, message: RegExp): void;
    rejects(promise: Promise<unknown>, isExpected: (reason: never) => boolean): Promise<void>;
    deepEqual(got: unknown, want: unknown, message?: string): void;
  };
  export default assert;
}
declare module "node:crypto" {
  export function createHash(name: "sha256"): { update(data: string): { digest(encoding: "hex"): string } };
}

declare module "node:fs" {
  export function existsSync(path: string): boolean;
  export function readFileSync(path: string | URL, encoding: "utf8"): string;
  export function readFileSync(path: string): Uint8Array;
  export function readdirSync(
    path: string,
    options: { withFileTypes: true },
  ): { name: string; isDirectory(): boolean }[];
  export function writeFileSync(path: string, content: string | Uint8Array): void;
  export function mkdirSync(path: string, options: { recursive: true }): void;
  export function mkdtempSync(prefix: string): string;
  export function rmSync(path: string, options: { recursive: true }): void;
}
declare module "node:os" {
  export function tmpdir(): string;
}
declare module "node:path" {
  export function join(...parts: string[]): string;
  export function relative(from: string, to: string): string;
}
declare module "node:process" {
  const process: { argv: string[]; exitCode?: number } & Record<"stdout" | "stderr", { write(text: string): void }>;
  export default process;
}
declare module "node:url" {
  export function fileURLToPath(url: URL): string;
}
declare module "node:vm" {
  export class Script {
    constructor(code: string);
    runInNewContext(globals: object): unknown;
  }
}

import { createRequire } from 'node:module'
import type Koffi from 'koffi'

/** The library for calling Windows APIs. It is loaded on first use, so other systems never load it. */
export const koffi = (): typeof Koffi => createRequire(import.meta.url)('koffi')

/**
 * Binds a function in a Windows library, resolving it on the first call.
 * @param declaration in C, with Koffi's type names. A `Buffer` can be passed for any pointer
 */
export function native<Result = number>(library: string, declaration: string) {
  let found: ReturnType<ReturnType<typeof Koffi.load>['func']> | undefined
  const bound = () => (found ??= koffi().load(library).func(declaration))
  return Object.assign((...args: unknown[]): Result => bound()(...args), {
    /** Calls the function on another thread. Use this if the function can block. */
    async: (...args: unknown[]) =>
      new Promise<Result>((resolve, reject) =>
        bound().async(...args, (error: unknown, result: Result) => (error ? reject(error) : resolve(result))),
      ),
  })
}

/**
 * Calls a function that fills a buffer, retrying with a larger buffer until the result fits.
 * @param fill receives the buffer and its size, overwrites the size with the size required, and returns zero on success
 * @returns undefined on failure
 */
export function filled(fill: (buffer: Buffer, size: [number]) => number): Buffer | undefined {
  for (let bytes = 4_096; ; ) {
    const buffer = Buffer.alloc(bytes)
    const size: [number] = [bytes]
    if (fill(buffer, size) === 0) return buffer
    if (size[0] <= bytes) return undefined
    // A list may grow before the next call.
    bytes = size[0] * 2
  }
}

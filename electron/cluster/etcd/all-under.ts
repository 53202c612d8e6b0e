import type { Connection, KeyValue } from './model'

/** Every key under `prefix`, all at one revision. */
export async function allUnder(
  connection: Connection,
  prefix: string,
  options?: { keysOnly?: boolean; revision?: number },
): Promise<KeyValue[]> {
  const pages: KeyValue[][] = []
  for await (const { kvs } of connection.pages(prefix, options)) pages.push(kvs)
  return pages.flat()
}

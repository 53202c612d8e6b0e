import { createHash } from 'node:crypto'

/**
 * The expected hash of an audit record: the hex SHA-256 of the record's JSON without `v`, `hash` or spaces, and with each
 * object's keys sorted by UTF-16 code unit. This function works from the stored text and shares no code with the writer.
 * @param unsealed additional fields to exclude, for a Z report
 */
export function recordHash(text: string, unsealed: readonly string[] = []): string {
  const { v, hash, ...sealed } = JSON.parse(text) as Record<string, unknown>
  for (const name of unsealed) delete sealed[name]
  return createHash('sha256').update(inOrderOfNames(sealed)).digest('hex')
}

function inOrderOfNames(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(inOrderOfNames).join()}]`
  const fields = value as Record<string, unknown>
  const names = Object.keys(fields).sort()
  return `{${names.map(name => `${JSON.stringify(name)}:${inOrderOfNames(fields[name])}`).join()}}`
}

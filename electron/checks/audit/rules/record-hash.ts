import { hash } from 'node:crypto'

/**
 * The expected hash of an audit record: the hex SHA-256 of the record's JSON without `v`, `hash` or spaces, and with each
 * object's keys sorted by UTF-16 code unit. This function works from the stored text and shares no code with the writer.
 * @param unsealed additional fields to exclude, for a Z report
 */
export function recordHash(text: string, unsealed: readonly string[] = []): string {
  return hash('sha256', inOrderOfNames(JSON.parse(text), ['v', 'hash', ...unsealed]))
}

function inOrderOfNames(value: unknown, without?: readonly string[]): string {
  if (typeof value === 'number' && Number.isFinite(value)) return String(value)
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(item => inOrderOfNames(item)).join()}]`
  const fields = value as Record<string, unknown>
  let text = ''
  for (const name of Object.keys(fields).sort())
    if (!without?.includes(name)) text += `${text && ','}${quoted(name)}:${inOrderOfNames(fields[name])}`
  return `{${text}}`
}

const quoted = (name: string) => (/^\w*$/.test(name) ? `"${name}"` : JSON.stringify(name))

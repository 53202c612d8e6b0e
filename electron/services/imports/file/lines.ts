import { textOf } from '#shared/files/text'
import { UnreadableFile } from '#shared/files/unreadable'
import { ImportFailure } from '../failure'

/** One aggregate of a file. */
export interface ShopFileLine {
  /** The 1-based line number of its key. */
  line: number
  key: string
  value: unknown
  /** The key appears again further down. As in etcd, the last value wins. */
  isReplaced: boolean
}

/** `spelled` is the key as written in the file, if that differs. */
type ShopKeyValue = { key: string; value: unknown; spelled?: string }

const jsonString = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"/.source

/** The code fences around text copied from a Markdown page. */
const codeFence = /^```\w*$/gm

export const noAggregates = () =>
  new ImportFailure('The file has no keys of TickETCD, such as "user:johndoe" or "event:…".')

/**
 * Reads a single JSON object, a list of pairs, JSON lines, or the output of `etcdctl get`. A value may be JSON in a
 * string.
 * @throws ImportFailure, whose message never quotes the file, because the file contains passwords
 */
export function linesOf(bytes: Uint8Array): ShopFileLine[] {
  const plain = decoded(bytes).replace(/\r\n?/g, '\n').replace(codeFence, '').trimEnd()
  const text = /^\s*[[{/]/.test(plain) ? asStrictJson(plain) : listingAsJson(plain)
  const pairs = new Map(
    documentsIn(text)
      .flatMap(pairsIn)
      .map(pair => [pair.spelled ?? pair.key, pair]),
  )
  const places = placesOf(new Set(pairs.keys()), text)
  return [...pairs].flatMap(([spelled, { key, value }]) =>
    (places.get(spelled) ?? [1]).map((line, n, all) => ({
      line,
      key,
      value: typeof value === 'string' ? (parsed(value) ?? value) : value,
      isReplaced: n < all.length - 1,
    })),
  )
}

function decoded(bytes: Uint8Array): string {
  try {
    return textOf(bytes)
  } catch (error) {
    throw error instanceof UnreadableFile ? noAggregates() : error
  }
}

/**
 * The examples in TickETCD's documentation have comments and trailing commas. Python writes `NaN`, which is converted to
 * `null` so that only that line is unreadable.
 */
const asStrictJson = (text: string) =>
  text
    .replace(outsideStrings(/\/\/.*/), '$1')
    .replace(outsideStrings(/,(?=\s*[\]}])/), '$1')
    .replace(outsideStrings(/NaN|-?Infinity/), (_, kept = 'null') => kept)

const outsideStrings = ({ source }: RegExp) => new RegExp(`(${jsonString})|${source}`, 'g')

/** `etcdctl get` prints each key and its value on separate lines. Every key keeps its line number. */
function listingAsJson(text: string): string {
  const rows = text.split('\n')
  if (!/^\w+:/.test(text) || rows.some((row, n) => n % 2 === 0 && /^\s*[[{"]/.test(row))) throw noAggregates()
  if (rows.length % 2 === 1) throw cutOff(rows.length)
  return rows
    .map((row, n) => (n % 2 === 0 ? `[${JSON.stringify(row)},` : `${JSON.stringify(row)}]\n\n`))
    .join('')
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Parses the whole text as one JSON value, or else each line as a separate value. */
function documentsIn(text: string): unknown[] {
  const rows = text.split('\n')
  try {
    return [JSON.parse(text)]
  } catch (error) {
    if (parsed(rows.find(row => row.trim()) ?? '') === undefined) throw broken(text, error as Error)
  }
  return rows.flatMap((row, n) => {
    const document = row.trim() ? parsed(row) : []
    if (document === undefined) throw n === rows.length - 1 ? cutOff(n + 1) : noJson(`Line ${n + 1}`)
    return [document]
  })
}

function broken(text: string, { message }: Error): ImportFailure {
  const at = /end of JSON/.test(message) ? text.length : Number(/at position (\d+)/.exec(message)?.[1])
  if (Number.isNaN(at)) return noJson('The file')
  const line = text.slice(0, at).split('\n').length
  return at >= text.length ? cutOff(line) : noJson(`Line ${line}`)
}

const cutOff = (line: number) =>
  new ImportFailure(`The file is cut off in line ${line}. Copy or save it again, to its end.`)
const noJson = (what: string) => new ImportFailure(`${what} is not JSON. Check its quotes and commas.`)

function pairsIn(json: unknown): ShopKeyValue[] {
  if (Array.isArray(json))
    return typeof json[0] === 'string' ? [{ key: json[0], value: json[1] }] : json.flatMap(pairsIn)
  if (typeof json !== 'object' || json === null) throw noAggregates()
  const { key, value, kvs, more } = json as Record<string, unknown>
  if (typeof key === 'string') return [{ key, value }]
  if (!Array.isArray(kvs)) return Object.entries(json).map(([key, value]) => ({ key, value }))
  if (more) throw new ImportFailure('The file has only the first keys. Run etcdctl get without --limit.')
  const plain = (base64: unknown) => Buffer.from(String(base64 ?? ''), 'base64').toString()
  return kvs.flatMap(pairsIn).map(kv => ({ key: plain(kv.key), value: plain(kv.value), spelled: kv.key }))
}

/** The line numbers at which each of these strings appears. `JSON.parse` reports neither positions nor duplicate keys. */
function placesOf(keys: ReadonlySet<string>, text: string): Map<string, number[]> {
  const places = new Map<string, number[]>()
  let line = 1
  for (const [token] of text.matchAll(new RegExp(`${jsonString}|\\n`, 'g'))) {
    const key: string | undefined = token === '\n' ? undefined : JSON.parse(token)
    if (key === undefined) line++
    else if (keys.has(key)) places.set(key, [...(places.get(key) ?? []), line])
  }
  return places
}

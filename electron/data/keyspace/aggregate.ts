import { z } from 'zod'
import { decodeIdPart, encodeIdPart } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { KeyValue } from '../../cluster/etcd/model'
import type { AggregateTraits, AnyTraits } from './traits'

export type DecodeProblem = 'not-json' | 'wrong-shape' | 'newer-version' | 'unknown-key'

/** The result of decoding a stored value. `readOnly` means that a newer build wrote it, so this build must not write it back. */
export type Decoded<T> =
  | { ok: true; value: T; readOnly: boolean }
  | { ok: false; problem: DecodeProblem; detail: string }

/** One kind of key, with its naming scheme and the schema of its value. */
export interface Aggregate<S extends z.ZodType = z.ZodType, P extends readonly string[] = readonly string[]> {
  /** The part of the key before the first colon. */
  readonly name: string
  readonly traits: AnyTraits
  readonly partNames: readonly string[]
  /** The prefix of all keys with these leading parts: `name:` plus each part followed by a colon. */
  prefix(...leading: string[]): string
  key(...parts: P): string
  /** The decoded parts of `key`, or undefined if the key is not of this kind. */
  parts(key: string): string[] | undefined
  /**
   * Returns the text to store. It uses the oldest version that can hold the value, so that older tills can still change
   * it. The version is never lower than the value's own `v`. Throws if the value does not match its schema, which
   * indicates a bug.
   */
  encode(value: z.input<S>): string
  decode(text: string): Decoded<z.output<S>>
  /**
   * Whether `text` begins and ends like a value written by this build. This check is enough for values that are not
   * displayed. Orders are long, so parsing each one on every till would cost more than the rest of their processing.
   */
  isWhole(text: string): boolean
  /** @throws Refusal `UNREADABLE` if the value does not match the schema. */
  read(kv: KeyValue): z.output<S>
  /** Like `read`, for a value that will be written back. @throws Refusal `UPDATE_NEEDED` if a newer build wrote it. */
  edit(kv: KeyValue): z.output<S>
}

type Json = Record<string, unknown>

export interface Format<Value> {
  /** The release that introduced this kind, if 0.9.0 or later. Stored in each value, so older tills leave the key alone. */
  since?: string
  /**
   * The highest `v` that this release supports (default 1). It is the format version that introduced the kind's current
   * shape. A value with a higher `v` is read if it matches the schema, but is never overwritten.
   */
  version?: number
  /** Upgrades a value from version `from` to the next version. A read calls it once for each intermediate version. */
  upgrade?(stored: Json, from: number): Json
  /** Downgrades a value to version `to`. Returns undefined if that version cannot represent the value. */
  downgrade?(stored: Json, to: number): Json | undefined
  /** Returns a more compact form of the value for storing. The schema reads both forms. */
  shorten?(value: Value): unknown
}

/**
 * Validation is the largest part of a sale's cost at a till, and a compiled schema is faster. Compiling costs as much as
 * hundreds of validations, however, and startup reads only a few values of most kinds.
 */
const compiledAtUse = 200

/** Defines a kind of key. `parts` lists the key parts that follow the name, in order. */
export function aggregate<S extends z.ZodType, const N extends readonly string[]>(
  name: string,
  parts: N,
  schema: S,
  format: AggregateTraits<NoInfer<N>[number]> & Format<z.output<S>>,
): Aggregate<S, { [K in keyof N]: string }> {
  const { version = 1, shorten = value => value } = format
  const start = `${name}:`
  let inUse = schema
  let uses = 0
  const shape = () => {
    if (++uses === compiledAtUse) inUse = z.compile(schema)
    return inUse
  }
  // Cache the last result, because the claims of one order have the same text and arrive together.
  let last: { text: string; decoded: Decoded<z.output<S>> } | undefined
  const decode = (text: string): Decoded<z.output<S>> => {
    if (last?.text !== text) last = { text, decoded: decodeText(text, shape(), format) }
    return last.decoded
  }
  const open = (kv: KeyValue) => {
    const decoded = decode(kv.value)
    if (!decoded.ok) throw new Refusal('UNREADABLE', { key: kv.key })
    return decoded
  }
  return {
    name,
    traits: format,
    partNames: parts,
    prefix: (...leading) => start + leading.map(part => `${encodeIdPart(part)}:`).join(''),
    key: (...values) => start + values.map(encodeIdPart).join(':'),
    parts(key) {
      if (!key.startsWith(start)) return undefined
      const found = key.slice(start.length).split(':')
      if (found.length !== parts.length) return undefined
      try {
        return key.includes('%') ? found.map(decodeIdPart) : found
      } catch {
        return undefined
      }
    },
    encode: value => encodeJson(shorten(shape().parse(value)) as Json, format),
    decode,
    isWhole: text => versionOf(text) <= version && text.endsWith('}'),
    read: kv => open(kv).value,
    edit(kv) {
      const decoded = open(kv)
      if (decoded.readOnly) throw new Refusal('UPDATE_NEEDED', { key: kv.key })
      return decoded.value
    },
  }
}

/** The `v` at the start of a stored text, or NaN if the text does not start with one. */
export const versionOf = (text: string): number => Number(/^\{"v":(\d+),/.exec(text)?.[1])

function encodeJson(newest: Json, { version = 1, downgrade, since }: Format<never>): string {
  let json = newest
  let v = version
  for (; v > Number(newest.v ?? 1); v--) {
    const older = downgrade?.(json, v - 1)
    if (!older) break
    json = older
  }
  return JSON.stringify(Object.assign({ v, since }, json, { v }))
}

function decodeText<S extends z.ZodType>(
  text: string,
  schema: S,
  { version = 1, upgrade = stored => stored }: Format<z.output<S>>,
): Decoded<z.output<S>> {
  let json: Json
  try {
    json = JSON.parse(text) ?? {}
  } catch {
    return { ok: false, problem: 'not-json', detail: text.slice(0, 120) }
  }
  const { v } = json
  if (typeof v !== 'number')
    return { ok: false, problem: 'wrong-shape', detail: 'v: missing or not a number' }
  for (let from = Math.max(v, 1); from < version; from++) json = { ...upgrade(json, from), v }
  const parsed = schema.safeParse(json)
  if (parsed.success) return { ok: true, value: parsed.data, readOnly: v > version }
  const other = parseWithOthers(schema, json, parsed.error.issues)
  if (other) return { ok: true, value: other, readOnly: true }
  if (v > version) return { ok: false, problem: 'newer-version', detail: `v: ${v}` }
  const issue = parsed.error.issues[0]
  return { ok: false, problem: 'wrong-shape', detail: `${issue?.path.join('.')}: ${issue?.message}` }
}

type Issue = z.core.$ZodIssue
type Path = readonly PropertyKey[]

/**
 * Parses a value in which a later release used a new enum member, such as a state or a payment method. Each unknown
 * member becomes `other`, so later releases may only extend enums that include `other`. Mutates `json`.
 * @returns undefined if the value still fails validation
 */
function parseWithOthers<S extends z.ZodType>(
  schema: S,
  json: object,
  issues: readonly Issue[],
): z.output<S> | undefined {
  const replaced = unknownWords(issues, []).filter(path => replaceWord(json, path))
  if (replaced.length === 0) return undefined
  const parsed = schema.safeParse(json)
  return parsed.success ? parsed.data : parseWithOthers(schema, json, parsed.error.issues)
}

function unknownWords(issues: readonly Issue[], within: Path): Path[] {
  return issues.flatMap(issue => {
    const path = [...within, ...issue.path]
    if (issue.code === 'invalid_value') return [path]
    return issue.code === 'invalid_union' ? [path, ...unknownWords(issue.errors.flat(), path)] : []
  })
}

function replaceWord(json: object, [field = '', ...deeper]: Path): boolean {
  const found: unknown = Reflect.get(json, field)
  if (deeper.length > 0) return found instanceof Object && replaceWord(found, deeper)
  return typeof found === 'string' && found !== 'other' && Reflect.set(json, field, 'other')
}

import { z } from 'zod'
import { ApiError } from './answers'

/** Schemas for some of the SDK's parameters `T`. A name or type that the SDK lacks does not compile. */
export type Fields<T> = { [Name in keyof T]?: z.ZodType<T[Name]> }

type Form = { [name: string]: string | Form }

/** Decodes `a[b][0]=c`. Lists stay objects with numbered keys, since only the schema can tell them from metadata. */
function decode(encoded: string): Form {
  const form: Form = Object.create(null)
  for (const [name, value] of new URLSearchParams(encoded)) {
    const path = name.replaceAll(']', '').split('[')
    let parent = form
    for (const [depth, part] of path.entries()) {
      const key = part || String(Object.keys(parent).length)
      const child: string | Form = depth === path.length - 1 ? value : (parent[key] ?? Object.create(null))
      parent[key] = child
      if (typeof child !== 'string') parent = child
    }
  }
  return form
}

export const text = (most = 5_000) => z.string().min(1).max(most)
export const optionalText = text().exactOptional()
export const integer = (least = 0, most = Number.MAX_SAFE_INTEGER) =>
  z
    .string()
    .regex(/^-?\d+$/, 'Invalid integer')
    .transform(Number)
    .pipe(z.number().min(least).max(most))
export const flag = z.stringbool({ truthy: ['true'], falsy: ['false'] }).exactOptional()
export const currency = z
  .string()
  .regex(/^[a-z]{3}$/i)
  .toLowerCase()
export const metadata = z
  .record(z.string().max(40), z.string().max(500))
  .refine(entries => Object.keys(entries).length <= 50, 'Metadata can have up to 50 keys')
  .transform(entries => Object.fromEntries(Object.entries(entries).filter(([, value]) => value)))
  .exactOptional()
export const listOf = <Item extends z.ZodType>(item: Item, most = 100) =>
  z.preprocess(
    value => (value && typeof value === 'object' ? Object.values(value) : value),
    z.array(item).max(most),
  )

const nameOf = ([first, ...rest]: PropertyKey[]) =>
  String(first) + rest.map(part => `[${String(part)}]`).join('')

/** @throws ApiError for the first parameter that is unknown, missing or invalid */
export function parse<Schema extends z.ZodType>(schema: Schema, encoded: string): z.output<Schema> {
  const result = schema.safeParse(decode(encoded), { reportInput: true })
  if (result.success) return result.data
  const { issues } = result.error
  for (const issue of issues) {
    if (issue.code !== 'unrecognized_keys') continue
    const param = nameOf([...issue.path, ...issue.keys.slice(0, 1)])
    throw new ApiError(`Received unknown parameter: ${param}`, { code: 'parameter_unknown', param })
  }
  const { path = [], input, message } = issues[0] ?? {}
  const param = nameOf(path)
  if (input === undefined)
    throw new ApiError(`Missing required param: ${param}.`, { code: 'parameter_missing', param })
  throw new ApiError(`Invalid ${param}: ${message}`, { param })
}

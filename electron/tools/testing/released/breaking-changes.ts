import { isDeepStrictEqual } from 'node:util'

/* Compares two OpenAPI documents from the point of view of a client written against the older one. */

interface Schema {
  $ref?: string
  anyOf?: Schema[]
  oneOf?: Schema[]
  enum?: unknown[]
  items?: Schema
  properties?: Record<string, Schema>
  required?: string[]
  [keyword: string]: unknown
}

interface Body {
  required?: boolean
  content?: Record<string, { schema: Schema }>
}

interface OpenApiOperation {
  operationId: string
  parameters?: { name: string; in: string; required?: boolean; schema: Schema }[]
  requestBody?: Body
  responses: Record<string, Body>
}

interface Document {
  paths: Record<string, Record<string, OpenApiOperation>>
  components: { schemas: Record<string, Schema> }
}

/** Lists what `now` has removed, narrowed or made required, one line per change. */
export function breakingChanges(old: Document, now: Document): string[] {
  const paths = resolvedPaths(now)
  const lost = Object.keys(old.components.schemas).filter(name => !now.components.schemas[name])
  const changes = Object.entries(resolvedPaths(old)).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, was]) => {
      const [at, is] = [`${method} ${path}`, paths[path]?.[method]]
      if (!is) return `${at}: is gone`
      if (is.operationId !== was.operationId) return `${at}: has another id`
      return [
        ...compared(inputOf(was), inputOf(is), at, 'input'),
        ...compared(answersOf(was), answersOf(is), at, 'answer'),
      ]
    }),
  )
  return [...lost.map(name => `schema ${name}: is gone`), ...changes]
}

const resolvedPaths = ({ paths, components }: Document): Document['paths'] =>
  JSON.parse(
    JSON.stringify(paths, (_key, value) =>
      value?.$ref ? components.schemas[value.$ref.split('/').at(-1)] : value,
    ),
  )

type SchemaMember = { name: string; schema: Schema; required?: boolean | undefined }

const objectOf = (parts: SchemaMember[]): Schema => ({
  properties: Object.fromEntries(parts.map(({ name, schema }) => [name, schema])),
  required: parts.filter(part => part.required).map(part => part.name),
})

const partsOf = (name: string, { content = {}, required }: Body = {}): SchemaMember[] =>
  Object.entries(content).map(([type, { schema }]) => ({ name: `${name} ${type}`, schema, required }))

const inputOf = ({ parameters = [], requestBody }: OpenApiOperation) =>
  objectOf([
    ...parameters.map(one => ({ ...one, name: `${one.in} ${one.name}` })),
    ...partsOf('body', requestBody),
  ])

const answersOf = ({ responses }: OpenApiOperation) =>
  objectOf(Object.entries(responses).flatMap(([status, body]) => partsOf(status, body)))

const formsOf = (schema: Schema): Schema[] => (schema.anyOf ?? schema.oneOf)?.flatMap(formsOf) ?? [schema]
const valuesOf = (schema: Schema) => ('const' in schema ? [schema.const] : schema.enum)

type Side = 'input' | 'answer'

/** Every old form of an input must still be accepted, and every new form of a response must match the old schema. */
function compared(old: Schema, now: Schema, at: string, side: Side): string[] {
  const tries =
    side === 'input'
      ? formsOf(old).map(was => formsOf(now).map(is => comparedForm(was, is, at, side)))
      : formsOf(now).map(is => formsOf(old).map(was => comparedForm(was, is, at, side)))
  return tries.flatMap(found => found.sort((a, b) => a.length - b.length)[0] ?? [])
}

function comparedForm(was: Schema, is: Schema, at: string, side: Side): string[] {
  const [sent, taken] = side === 'input' ? [was, is] : [is, was]
  const keywords = [
    ...['type', 'format'].filter(key => key in taken && taken[key] !== sent[key]),
    ...(side === 'input' ? narrowed(was, is) : []),
  ]
  const allowed = valuesOf(taken)
  const values = allowed ? (valuesOf(sent) ?? ['of any kind']).filter(value => !allowed.includes(value)) : []
  const missing = taken.required?.filter(name => !sent.required?.includes(name)) ?? []
  return [
    ...keywords.map(key => `${at}: ${key} was ${was[key]}, is ${is[key]}`),
    ...values.map(value => `${at}: the value ${value} is ${side === 'input' ? 'refused' : 'new'}`),
    ...missing.map(name => `${at}.${name}: ${side === 'input' ? 'is newly required' : 'may be missing'}`),
    ...(was.items ? compared(was.items, is.items ?? {}, `${at}[]`, side) : []),
    ...Object.entries(was.properties ?? {}).flatMap(([name, field]) => {
      const kept = is.properties?.[name]
      return kept ? compared(field, kept, `${at}.${name}`, side) : `${at}.${name}: is gone`
    }),
  ]
}

/** The keywords that make an input stricter than before, or change its meaning. */
const narrowed = (was: Schema, is: Schema): string[] => [
  ...['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems'].filter(
    key => Number(is[key]) < Number(was[key] ?? Infinity),
  ),
  ...['minimum', 'exclusiveMinimum', 'minLength', 'minItems'].filter(
    key => Number(is[key]) > Number(was[key] ?? -Infinity),
  ),
  ...['pattern', 'additionalProperties'].filter(key => key in is && !isDeepStrictEqual(was[key], is[key])),
  ...['default'].filter(key => key in was && !isDeepStrictEqual(was[key], is[key])),
]

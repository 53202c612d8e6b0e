import { z } from 'zod'
import { ApiError } from './answers'
import { type Context, find } from './ledger'
import { integer, listOf, optionalText, parse, text } from './parameters'

export interface Route {
  /** Such as `POST /v1/payment_intents/:id/capture`. */
  name: string
  pattern: RegExp
  /** Checks the parameters, and returns the action. Only what the action returns or throws is kept for an idempotency key. */
  prepare(encoded: string): (context: Context, id: string) => object
}

const references = {
  charge: 'charges',
  latest_charge: 'charges',
  location: 'locations',
  payment_intent: 'intents',
  payment_link: 'links',
  refund: 'refunds',
} as const
const isReference = (name = ''): name is keyof typeof references => Object.hasOwn(references, name)

function expanded(context: Context, value: unknown, [name, ...rest]: string[]): unknown {
  if (name === undefined || !value || typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(item => expanded(context, item, [name, ...rest]))
  if (!(name in value)) throw new ApiError(`This property cannot be expanded (${name}).`)
  const field: unknown = Reflect.get(value, name)
  const child = typeof field === 'string' && isReference(name) ? context[references[name]].get(field) : field
  return { ...value, [name]: expanded(context, child, rest) }
}

const expand = listOf(
  text().refine(path => isReference(path.split('.').at(-1)), 'This property cannot be expanded'),
)

type Parsed<Shape extends z.ZodRawShape> = z.output<z.ZodObject<Shape, z.core.$strict>>

export function route<Shape extends z.ZodRawShape>(
  name: string,
  shape: Shape,
  act: (context: Context, parameters: Parsed<Shape>, id: string) => object,
): Route {
  const schema = z.strictObject({ ...shape, expand: expand.optional() })
  return {
    name,
    pattern: new RegExp(`^${name.replace(':id', '([^/]+)')}$`),
    prepare(encoded) {
      const parameters = parse(schema, encoded) as Parsed<Shape> & { expand?: string[] }
      const paths: string[] = parameters.expand ?? []
      return (context, id) =>
        paths.reduce(
          (result, path) => expanded(context, result, path.split('.')) as object,
          act(context, parameters, id),
        )
    },
  }
}

const time = integer().exactOptional()
const paging = z.object({
  limit: integer(1, 100).default(10),
  starting_after: optionalText,
  created: z.strictObject({ gt: time, gte: time, lt: time, lte: time }).exactOptional(),
})

/** The routes that list and retrieve a table's objects. By default, each filter must equal the field of the same name. */
export function readRoutes<T extends { id: string; created?: number }, Shape extends z.ZodRawShape>(
  path: string,
  tableOf: (context: Context) => Map<string, T>,
  filters: Shape,
  matches = (object: T, wanted: Parsed<Shape>) =>
    Object.entries(wanted).every(
      ([name, value]) => !(name in filters) || Reflect.get(object, name) === value,
    ),
): Route[] {
  const list = route(`GET ${path}`, { ...paging.shape, ...filters }, (context, parameters) => {
    const wanted = parameters as Parsed<Shape> & z.output<typeof paging>
    const { gt = -1, gte = 0, lt = Infinity, lte = Infinity } = wanted.created ?? {}
    const table = tableOf(context)
    const all = [...table.values()]
    const end = wanted.starting_after
      ? all.indexOf(find(table, wanted.starting_after, 'starting_after'))
      : all.length
    const found = all.slice(0, end).filter(object => {
      const { created = 0 } = object
      return created > gt && created >= gte && created < lt && created <= lte && matches(object, wanted)
    })
    return {
      object: 'list',
      url: path,
      has_more: found.length > wanted.limit,
      data: found.slice(-wanted.limit).reverse(),
    }
  })
  return [list, route(`GET ${path}/:id`, {}, (context, _, id) => find(tableOf(context), id))]
}

import { STATUS_CODES } from 'node:http'
import { isDeepStrictEqual } from 'node:util'
import { type OpenAPI, OpenAPIGenerator } from '@orpc/openapi'
import { ZodToJsonSchemaConverter } from '@orpc/zod/zod4'
import {
  codesOfReading,
  codesOfWriting,
  type ErrorCode,
  errorCodesOf,
  statusOfCode,
} from '#shared/api/http/error-codes'
import { errorBody } from '#shared/api/http/errors'
import { type ApiOperation, apiContract, apiOperations } from '#shared/api/http/index'
import { apiPrefix } from '#shared/api/venue-server'

const idempotencyKey = {
  name: 'Idempotency-Key',
  in: 'header',
  required: true,
  description:
    'A unique id, such as a UUID, for each request. Reuse it when you retry the request within a day.',
  schema: { type: 'string', minLength: 1, maxLength: 200 },
} as const

const introduction = `A shop makes these calls in this order, using a key with the task \`sell\`:

1. \`GET /events\` and \`GET /events/{eventId}\` list what is on sale.
2. \`POST /holds\` holds the seats and returns their total, after any \`vouchers\`.
3. The shop charges that total, plus any donation, through its own payment provider.
4. \`POST /orders\` sells the hold. Send the \`guest\`, the same \`vouchers\` and the \`payments\`.
5. \`POST /orders/{orderId}/mail\` emails the tickets.
6. \`GET /orders/changes\` reports later changes. Call \`POST /orders/{orderId}/refunds\` before paying a refund that is due.

See ${apiPrefix} for the full guide and an example script.`

const json = 'application/json'
const error = { $ref: '#/components/schemas/Error' }
const capitalised = (name: string) => name.charAt(0).toUpperCase() + name.slice(1)

/** The OpenAPI document, generated from the contract. */
export async function openApiDocument(version: string): Promise<OpenAPI.Document> {
  const generator = new OpenAPIGenerator({ schemaConverters: [new ZodToJsonSchemaConverter()] })
  const {
    paths: inline = {},
    components,
    ...head
  } = await generator.generate(apiContract, {
    info: {
      title: 'TickETCD Box Office',
      version,
      description: introduction,
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: apiPrefix }],
    security: [{ key: [] }],
    components: { securitySchemes: { key: { type: 'http', scheme: 'bearer' } } },
    commonSchemas: { Error: { schema: errorBody, strategy: 'output' } },
  })
  for (const operation of apiOperations) {
    const { name, servedBy, method, path, tasks, writes } = operation
    const described = inline[path]?.[method.toLowerCase() as 'get']
    if (!described) continue
    described.description = `Requires a key with one of these tasks: ${tasks.join(', ')}.`
    entitle(described.requestBody, `${capitalised(name)}Request`)
    entitle(described.responses?.[200], `${capitalised(servedBy)}Answer`)
    described.responses = { ...described.responses, ...errorAnswers(operation) }
    if (writes) described.parameters = [...(described.parameters ?? []), idempotencyKey]
  }
  const { paths, schemas } = withNamedSchemas(inline)
  return { ...head, paths, components: { ...components, schemas: { ...components?.schemas, ...schemas } } }
}

/** Adds a title to a JSON body's schema, unless the contract has already set one. */
function entitle(body: object | undefined, title: string): void {
  const schema = (body as OpenAPI.ResponseObject | undefined)?.content?.[json]?.schema
  if (schema && !('$ref' in schema)) schema.title ??= title
}

/** One response per status, with its error codes. Calls that have only the standard codes share a schema. */
function errorAnswers(operation: ApiOperation) {
  const all = errorCodesOf(operation)
  const answers = [...new Set(all.map(statusOfCode))].map(status => {
    const among = (codes: ErrorCode[]) => codes.filter(code => statusOfCode(code) === status)
    const codes = among(all)
    const shared = Object.entries({
      '': codesOfReading,
      Writing: codesOfWriting,
      NotFound: ['NOT_FOUND' as const],
    })
    const [owner] = shared.find(([, usual]) => `${among(usual)}` === `${codes}`) ?? [operation.servedBy]
    const schema = {
      title: `${capitalised(owner)}Error${status}`,
      allOf: [error, { type: 'object', properties: { code: { type: 'string', enum: codes } } }],
    }
    return [
      status,
      { description: `${STATUS_CODES[status]}: ${codes.join(', ')}.`, content: { [json]: { schema } } },
    ]
  })
  const other = { description: 'The request was refused or failed.', content: { [json]: { schema: error } } }
  return { ...Object.fromEntries(answers), default: other }
}

/**
 * Replaces each titled schema in `paths` with a reference, so that client generators emit a single type for the schema.
 * @throws Error if two different schemas have the same title
 */
function withNamedSchemas(inline: OpenAPI.PathsObject) {
  const schemas: Record<string, OpenAPI.SchemaObject> = {}
  const paths: OpenAPI.PathsObject = JSON.parse(JSON.stringify(inline), (_key, value) => {
    if (typeof value?.title !== 'string') return value
    const { title, description, ...schema } = value
    schemas[title] ??= schema
    if (!isDeepStrictEqual(schemas[title], schema)) throw new Error(`two schemas are called ${title}`)
    return { $ref: `#/components/schemas/${title}`, ...(description && { description }) }
  })
  return { paths, schemas }
}

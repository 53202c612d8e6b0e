import { type OpenAPI, OpenAPIGenerator } from '@orpc/openapi'
import { ZodToJsonSchemaConverter } from '@orpc/zod/zod4'
import { apiPrefix } from '#shared/api/house-server'
import { errorBody } from '#shared/api/http/errors'
import { apiContract, apiOperations } from '#shared/api/http/index'
import { order } from '#shared/api/http/sales'

const idempotencyKey = {
  name: 'Idempotency-Key',
  in: 'header',
  required: true,
  description: 'A new id, such as a UUID, for each call; the same one for its repetitions within a day.',
  schema: { type: 'string', minLength: 1, maxLength: 200 },
} as const

const refused = {
  description: 'The call was refused, or failed.',
  content: { 'application/json': { schema: { $ref: '#/components/schemas/Error' } } },
}

/** The OpenAPI document, generated from the contract. */
export async function openApiDocument(version: string): Promise<OpenAPI.Document> {
  const generator = new OpenAPIGenerator({ schemaConverters: [new ZodToJsonSchemaConverter()] })
  const document = await generator.generate(apiContract, {
    info: { title: 'TickETCD Box Office', version, description: `The page ${apiPrefix} explains it.` },
    servers: [{ url: apiPrefix }],
    security: [{ key: [] }],
    components: { securitySchemes: { key: { type: 'http', scheme: 'bearer' } } },
    commonSchemas: {
      Error: { schema: errorBody, strategy: 'output' },
      Order: { schema: order, strategy: 'output' },
    },
  })
  for (const { method, path, tasks, writes } of apiOperations) {
    const operation = document.paths?.[path]?.[method.toLowerCase() as 'get']
    if (!operation) continue
    operation.description = `For a key whose task is: ${tasks.join(', ')}.`
    operation.responses = { ...operation.responses, default: refused }
    if (writes) operation.parameters = [...(operation.parameters ?? []), idempotencyKey]
  }
  return document
}

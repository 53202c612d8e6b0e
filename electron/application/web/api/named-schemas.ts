import { isDeepStrictEqual } from 'node:util'
import type { OpenAPI } from '@orpc/openapi'

/**
 * Moves each titled schema out of `paths` and leaves a reference, so that client generators emit a single type for it.
 * @throws Error if two different schemas have the same title
 */
export function withNamedSchemas(inline: OpenAPI.PathsObject) {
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

import type { z } from 'zod'

type Issue = z.core.$ZodIssue
type Path = readonly PropertyKey[]

/**
 * Parses a value in which a later release used a new enum member, such as a state or a payment method. Each unknown
 * member becomes `other`, so later releases may only extend enums that include `other`. Mutates `json`.
 * @returns undefined if the value still fails validation
 */
export function parseWithOthers<S extends z.ZodType>(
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

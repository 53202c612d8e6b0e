import type { ZodOptional, ZodString } from 'zod'

type TextRule = ZodString | ZodOptional<ZodString>

interface Says<Missing, TooLong> {
  missing: Missing
  tooLong(atMost: number, length: number): TooLong
}

/**
 * Validates typed text against the contract's schema. This lets a form report a problem before the terminal does, without
 * duplicating the length limits. Leading and trailing spaces are ignored.
 *
 * @param rule the contract's schema, such as `venueSettings.shape.name`
 */
export function textProblem<Missing, TooLong>(
  rule: TextRule,
  typed: string,
  say: Says<Missing, TooLong>,
): Missing | TooLong | undefined {
  const { length } = typed.trim()
  const isOptional = 'unwrap' in rule
  const { minLength, maxLength } = isOptional ? rule.unwrap() : rule
  if (length === 0) return isOptional || !minLength ? undefined : say.missing
  return length > (maxLength ?? length) ? say.tooLong(maxLength ?? length, length) : undefined
}

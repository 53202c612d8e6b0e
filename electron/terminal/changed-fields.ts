import { isDeepStrictEqual } from 'node:util'
import type { Message } from '#shared/base/message'
import { Refusal } from '#shared/contract/refusals'

/**
 * Applies a form's changes (the fields in which `wanted` differs from `seen`) to `now`. This lets two people edit one
 * record concurrently, unless they change the same field.
 * @param what the record's name in a refusal
 * @returns undefined if nothing needs to change
 * @throws Refusal `EDITED_MEANWHILE` if another user changed one of those fields to a different value
 */
export function withChangedFields<T extends object>(
  what: Message,
  { now, seen, wanted }: { now: T; seen: T; wanted: T },
): T | undefined {
  const next = { ...now }
  for (const field of Object.keys(wanted) as (keyof T)[]) {
    if (isDeepStrictEqual(seen[field], wanted[field]) || isDeepStrictEqual(now[field], wanted[field]))
      continue
    if (!isDeepStrictEqual(now[field], seen[field])) throw new Refusal('EDITED_MEANWHILE', { what })
    next[field] = wanted[field]
  }
  return isDeepStrictEqual(next, now) ? undefined : next
}

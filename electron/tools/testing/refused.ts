import { expect } from 'vitest'
import { isRefusal, type RefusalCode } from '#shared/contract/refusals'

/** Returns the refusal's data; any other outcome fails the test. */
export async function refusedWith(code: RefusalCode, work: Promise<unknown>): Promise<unknown> {
  const outcome = await work.then(
    value => ({ value }),
    (error: unknown) => ({ error }),
  )
  if (!('error' in outcome) || !isRefusal(outcome.error))
    throw new Error(`not refused with ${code}`, { cause: outcome })
  expect(outcome.error.code).toBe(code)
  return outcome.error.data
}

/** The refusal code that `work` rejects with, or `none`. Any other error fails the test. */
export const codeOf = (work: Promise<unknown>): Promise<RefusalCode | 'none'> =>
  work.then(
    () => 'none' as const,
    (error: unknown) => {
      if (isRefusal(error)) return error.code
      throw error
    },
  )

import { type AnyContractProcedure, getEventIteratorSchemaDetails } from '@orpc/contract'
import type { z } from 'zod'
import { contract } from '#shared/contract/index'
import { Refusal } from '#shared/contract/refusals'
import type { TransportConnection } from '../transport/line'

const procedures = contract as unknown as Record<string, Record<string, AnyContractProcedure>>

/**
 * A fake connection with no terminal behind it. Each response is validated against the contract, so a stale recording
 * fails loudly.
 */
export function lineOf(answers: Record<string, unknown>): TransportConnection {
  async function call([domain = '', name = '']: readonly string[], input: unknown) {
    const known = answers[`${domain}.${name}`]
    if (known instanceof Refusal) throw known
    try {
      const { outputSchema } = procedures[domain]?.[name]?.['~orpc'] ?? {}
      const feed = getEventIteratorSchemaDetails(outputSchema)
      const answer = ((feed?.yields ?? outputSchema) as z.ZodType).parse(
        await (typeof known === 'function' ? known(input) : known),
      )
      return feed ? only(answer) : answer
    } catch (cause) {
      reportError(new Error(`The gallery has no valid answer to ${domain}.${name}: ${cause}`))
      throw cause
    }
  }
  return { link: { call }, broken: new AbortController().signal, close() {} }
}

/** A feed that stays open after its one item. */
async function* only(item: unknown) {
  yield item
  await new Promise(() => {})
}

import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Entry } from '#shared/imports/entries'
import { sum } from '#shared/orders/worth'
import { agencyOf, blockedAtOnce, rangesOf } from '#shared/selling/block'
import { remove } from '../../cluster/txn'
import { keyspace, levels } from '../../keyspace'
import { typesSelling } from '../../replica'
import type { Actor } from '../../terminal/book'
import { caughtUp } from '../../terminal/caught-up'
import { editRecord } from '../../terminal/edit-record'
import { raiseFor } from '../../terminal/raise-level'
import type { TerminalParts } from '../../terminal/uses'
import { agenciesAt } from '../holds'
import type { Selling } from '../selling'
import { readImported } from './lists/tickets/orders'

const keysAtOnce = 100

/** The places that agencies sell. A quota is a hold in the agency's name, and its lists come in as imports. */
export function createQuotas(
  parts: TerminalParts & { selling: Selling },
): Service<'imports', 'quotas' | 'handOutQuota' | 'takeQuotaBack' | 'setFinalList'> {
  const { connection, replica, selling } = parts

  /** Without `isFinal` it only notes that the agency has had a quota. */
  async function note(by: Actor, eventId: string, agency: string, isFinal?: boolean): Promise<void> {
    if (!(await raiseFor(parts, by, levels.changes))) throw new Refusal('HOUSE_NOT_RAISED', {})
    const kind = keyspace.agencyList
    await editRecord(parts, { kind, key: kind.key(eventId, agency), by, what: agency }, had => {
      const value = { ...had, eventId, agency, isFinal: isFinal ?? had?.isFinal ?? false }
      return had?.isFinal === value.isFinal
        ? { value: had }
        : { value, action: 'agency-list-set', detail: { agency, isFinal: value.isFinal } }
    })
  }

  return {
    async quotas() {
      const state = await caughtUp(parts)
      const sold = new Map<string, number[]>()
      for (const {
        value: { elsewhere, payments },
      } of await readImported(parts))
        for (const { eventId, priceMinor, isCancelled } of payments[0]?.method === 'agency'
          ? (elsewhere?.tickets ?? [])
          : []) {
          const key = `${eventId} ${elsewhere?.agency}`
          if (!isCancelled && !sold.get(key)?.push(priceMinor)) sold.set(key, [priceMinor])
        }
      const quotas = [...state.houses.keys()].flatMap(eventId =>
        agenciesAt(state, eventId).map(({ agency, held, isFinal }) => {
          const prices = sold.get(`${eventId} ${agency}`) ?? []
          return { agency, eventId, held: held.length, sold: prices.length, owesMinor: sum(prices), isFinal }
        }),
      )
      return { quotas }
    },

    async handOutQuota(by, { agency }) {
      const state = await caughtUp(parts)
      const entries: Entry<'tickets'>[] = []
      const events = [...state.houses.values()].flatMap(({ event }) => event?.value ?? [])
      for (const { eventId, currency } of events.sort((a, b) => a.start.localeCompare(b.start))) {
        const held = agenciesAt(state, eventId).find(own => own.agency === agency)?.held ?? []
        if (held.length > 0) await note(by, eventId, agency, false)
        for (const place of held) {
          const { name: priceName, priceMinor = 0 } = typesSelling(state, place)[0]?.prices[0] ?? {}
          const tickets = [{ areaId: place.areaId, slot: place.slot, priceMinor }]
          entries.push({
            order: { key: agency },
            performance: eventId,
            state: 'unpaid',
            currency,
            priceName,
            tickets,
          })
        }
      }
      return { kind: 'tickets', entries }
    },

    async takeQuotaBack(by, { operationId, agency, eventId }) {
      await note(by, eventId, agency)
      const state = await caughtUp(parts)
      // A ticket that the agency cancels from now on goes on sale, and not back to the quota.
      const event = state.houses.get(eventId)?.event?.value ?? {}
      const sold = [...state.lent].filter(
        ([key, { value }]) =>
          key.startsWith(keyspace.claim.prefix(eventId)) && agencyOf(value, event) === agency,
      )
      const ops = sold.map(([key]) =>
        remove(keyspace.lent.prefix() + key.slice(keyspace.claim.prefix().length)),
      )
      while (ops.length > 0) await connection.txn({ compare: [], success: ops.splice(0, keysAtOnce) })
      const held = agenciesAt(replica.state, eventId).find(own => own.agency === agency)?.held ?? []
      for (let from = 0; from < held.length; from += blockedAtOnce) {
        const ranges = rangesOf(held.slice(from, from + blockedAtOnce))
        await selling.blocks.unblock(by, { operationId: `${operationId}.${from}`, eventId, ranges })
      }
    },

    setFinalList: (by, { eventId, agency, isFinal }) => note(by, eventId, agency, isFinal),
  }
}

import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { Place } from '#shared/orders/order'
import { blockedAtOnce, slotsOf } from '#shared/selling/block'
import type { Compare } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { caughtUp } from '../../../terminal/caught-up'
import { editTries } from '../../../terminal/edit-record'
import type { Uses } from '../../../terminal/uses'
import { readBlocks } from '../places/claim-reads'
import { placeOfClaim, unblockStep } from './block-transactions'
import { entry } from './entry'
import { putBackLent } from './put-back'

/** Lifts blocks. Each transaction covers up to 2,000 blocks from one event. */
export interface Lifting extends Service<'blocks', 'unblock'> {
  /** Lifts expired blocks that still match the replica. @returns how many were lifted */
  releaseDue(due: readonly { key: string; modRevision: number }[]): Promise<number>
  /** Releases places that were due at the revision `seenAt`, unless they, their event or the rules have changed since. */
  releaseByRule(eventId: string, places: readonly Place[], seenAt: number): Promise<void>
}

export function createLifting(options: Uses<'connection' | 'replica' | 'terminalId' | 'auditLog'>): Lifting {
  const { connection, replica, terminalId, auditLog } = options
  return {
    async unblock(by, { eventId, ranges, ...step }) {
      // Earlier versions of the app lifted blocks in numbered batches, and the UI may retry a step that one of them
      // began.
      const operationId = `${step.operationId}.1`
      const places = slotsOf(ranges).map(place => ({ eventId, ...place }))
      await auditLog.settled()
      for (let attempt = 1; attempt <= editTries; attempt++) {
        await putBackLent(options)
        const seenAt = replica.state.revision
        const { blocks, others } = await readBlocks(connection, places)
        if (others.length > 0) {
          if (await auditLog.wasAdministered(operationId)) return { count: places.length }
          // A lent place may have only just been returned. If so, its block will be back by the next attempt.
          await caughtUp(options)
          if (attempt === 1 && replica.state.revision > seenAt) continue
          throw new Refusal('NOT_BLOCKED', { places: others })
        }
        const { succeeded, revision } = await auditLog.administer({
          operationId,
          ...unblockStep(eventId, blocks, seenAt),
          entry: entry(by.username, 'unblocked', eventId, places, { operationId }),
        })
        if (succeeded) return { count: places.length }
        await replica.reached(revision)
      }
      throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.performance() })
    },

    async releaseDue(due) {
      const seenAt = replica.state.revision
      const all = due.map(block => ({ ...block, ...placeOfClaim(block.key) }))
      let released = 0
      for (const eventId of new Set(all.map(block => block.eventId))) {
        const blocks = all.filter(block => block.eventId === eventId).slice(0, blockedAtOnce)
        const { succeeded } = await auditLog.administer({
          ...unblockStep(eventId, blocks, seenAt),
          entry: entry(terminalId, 'block-ran-out', eventId, blocks, {}),
        })
        if (succeeded) released += blocks.length
      }
      return released
    },

    async releaseByRule(eventId, places, seenAt) {
      const read = await readBlocks(connection, places.slice(0, blockedAtOnce))
      const blocks = read.blocks.filter(({ modRevision }) => modRevision <= seenAt)
      if (blocks.length === 0) return
      const { compare, success } = unblockStep(eventId, blocks, seenAt)
      const asSeen = (key: string): Compare => ({ key, target: 'mod', is: '<', revision: seenAt + 1 })
      const freed = blocks.map(({ key }) => placeOfClaim(key))
      await auditLog.administer({
        compare: [...compare, asSeen(keyspace.event.key(eventId)), asSeen(keyspace.config.holds.key())],
        success,
        entry: entry(terminalId, 'unblocked-by-rule', eventId, freed, { seenAt }),
      })
    },
  }
}

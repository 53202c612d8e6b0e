import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { AuditAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { Compare, KeyValue, Op } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import {
  type Aggregate,
  drawerKey,
  keyspace,
  movementKey,
  noSeries,
  prefixEnd,
  seriesKey,
} from '../../data/keyspace'
import { venueCurrency } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { papersDue } from '../../terminal/absent-tills'
import { type Actor, emptySequences } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'
import { CashBook } from './cash-book'
import type { GivenNumbers } from './given-numbers'

export type StepOptions = Uses<'connection' | 'replica' | 'auditLog' | 'terminalId' | 'clock'> & {
  given: GivenNumbers
}

/** A step's audit record, its result, and any writes outside the cash book. The subject defaults to the drawer. */
export type PlannedDrawerStep<Result> = AuditAction & {
  drawer: number
  subject?: string
  also?: Op[]
  onlyIf?: Compare[]
  result: Result
}

/** A step that takes a tray out of a busy till has to commit between two sales, which may take many attempts. */
const planTries = 30

/**
 * Runs a drawer step in one transaction, exactly once. `plan` modifies a copy read at a single revision, and is called
 * again if the transaction loses a race.
 * @returns the plan's result; undefined if the step had already been carried out
 * @throws Refusal any thrown by `plan`; `EDITED_MEANWHILE`; `PAPER_NUMBERS_NEEDED` if the step allocates a number
 */
export async function carryOut<Result>(
  options: StepOptions,
  by: Actor,
  operationId: string,
  plan: (cash: CashBook, revision: number) => PlannedDrawerStep<Result> | Promise<PlannedDrawerStep<Result>>,
): Promise<Result | undefined> {
  const { auditLog, given } = options
  for (let tries = 0; tries < planTries; tries++) {
    const read = await readCashBook(options, by)
    // Check after the read, so that `plan` never refuses a retried step because of what its first attempt wrote.
    if (await auditLog.wasAdministered(operationId)) return undefined
    if (given.isAheadOf(read.cash.series)) {
      await given.skipLost()
      continue
    }
    const numbers = { ...read.cash.series }
    const { drawer, also = [], onlyIf = [], result, ...action } = await plan(read.cash, read.revision)
    if (!isDeepStrictEqual(numbers, read.cash.series) && (await papersDue(options)).length > 0)
      throw new Refusal('PAPER_NUMBERS_NEEDED', {})
    const { compare, success, sequences } = read.changes()
    const { succeeded, repeated } = await auditLog.administer({
      operationId,
      compare: [...compare, ...onlyIf],
      success: [...success, ...also],
      sequences,
      entry: { actor: by.username, subject: drawerKey(drawer), ...action },
    })
    if (repeated) return undefined
    if (!succeeded) continue
    await given.note(read.cash.series)
    return result
  }
  throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.drawers() })
}

async function readCashBook({ connection, replica, auditLog, terminalId, clock }: StepOptions, by: Actor) {
  const { drawer, ledger: sequences, series } = keyspace
  const all = (prefix: string, revision?: number) => connection.range(prefix, prefixEnd(prefix), { revision })
  const { kvs: drawers, revision } = await all(drawer.prefix())
  const [{ kvs: allSequences }, numbers] = await Promise.all([
    all(sequences.prefix(), revision),
    connection.get(seriesKey, { revision }),
  ])
  const parsed = () => ({
    drawers: new Map(editable(drawer, drawers).map(([number, own]) => [Number(number), own])),
    allSequences: new Map([[terminalId, { ...emptySequences }], ...editable(sequences, allSequences)]),
  })
  const [before, after] = [parsed(), parsed()]
  const now = {
    by: by.username,
    terminalId,
    at: instantOf(clock),
    today: venueToday(replica.state, clock),
    currency: venueCurrency(replica.state),
    version: auditLog.version,
  }
  const cash = new CashBook(now, after.drawers, after.allSequences, {
    ...(numbers ? series.edit(numbers) : noSeries),
  })
  const asRead = (kvs: KeyValue[], key: string) =>
    unchanged(key, kvs.find(kv => kv.key === key)?.modRevision ?? 0)

  const changes = () => {
    const first = drawer.prefix()
    const compare: Compare[] = [
      { key: first, rangeEnd: prefixEnd(first), target: 'mod', is: '<', revision: revision + 1 },
      unchanged(seriesKey, numbers?.modRevision ?? 0),
    ]
    const success = [
      put(seriesKey, series.encode(cash.series)),
      ...cash.movements.map(movement => put(movementKey(movement), keyspace.movement.encode(movement))),
    ]
    for (const [number, own] of cash.drawers) {
      if (isDeepStrictEqual(own, before.drawers.get(number))) continue
      // Throws rather than overwrite a drawer that this release could not load for editing.
      for (const kv of drawers) if (kv.key === drawerKey(number)) drawer.edit(kv)
      success.push(put(drawerKey(number), drawer.encode(own)))
    }
    // Compare only the sequences of tills whose tray changes, so that the others can keep selling.
    const moved = [...cash.allSequences].filter(
      ([id, own]) => own.shift?.number !== before.allSequences.get(id)?.shift?.number,
    )
    for (const [id, own] of moved) {
      compare.push(asRead(allSequences, sequences.key(id)))
      if (id !== terminalId) success.push(put(sequences.key(id), sequences.encode(own)))
    }
    const own = moved.find(([id]) => id === terminalId)?.[1]
    return { compare, success, sequences: own ? { shift: own.shift } : {} }
  }
  return { cash, revision, changes }
}

/**
 * Copies of the values that this release can safely edit, indexed by key part. Other values are skipped, so that they
 * block nothing.
 */
const editable = <S extends z.ZodType>(kind: Aggregate<S, readonly [string]>, kvs: KeyValue[]) =>
  kvs.flatMap(({ key, value }): [string, z.output<S>][] => {
    const decoded = kind.decode(value)
    return decoded.ok && !decoded.readOnly
      ? [[kind.parts(key)?.[0] ?? '', structuredClone(decoded.value)]]
      : []
  })

import { lostMoney } from '#shared/backups/lost-money'
import type { LostSale } from '#shared/backups/lost-sale'
import { isAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import type { OrderStep } from '#shared/orders/order'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { reaches } from '../../terminal/format-version'
import { raiseFor } from '../../terminal/raise-format-version'
import type { Uses } from '../../terminal/uses'
import { orderKey, requireEditable, writeOrder } from '../orders'
import { bookedAgain, lostPosting } from './lost/booked-again'
import { leftBy } from './lost/described'
import { skipNumbers } from './lost/numbers'
import { lostCards } from './lost/origin'
import { keptForAll, type LostSalePlan, planned } from './lost/plan'
import { type LostOrderChanges, type LostRecord, lostSteps, readLoss } from './lost/records'

/** Manual decisions about sales that the cluster has lost. */
export type LostSales = Service<'backups', 'settleLost' | 'bringBack'>

/** How many times a recovery is replanned after a concurrent change to one of its keys. */
const planTries = 4

type LostSalesOptions = Uses<'connection' | 'replica' | 'auditLog' | 'terminalId' | 'clock'>

export function createLostSales(options: LostSalesOptions): LostSales {
  const { connection, auditLog, clock } = options
  return {
    async settleLost({ username: by }, step) {
      const { lost, loss } = await found(options, step)
      const { number } = lost
      // The admin must not refund a sale that has just been recovered.
      if (lost.settled?.broughtBack) throw new Refusal('EDITED_MEANWHILE', { what: number })
      if (!loss) return
      const { records, last } = loss
      const kept = await keptForAll(connection, records)
      const settled = { at: instantOf(clock), by, left: leftBy(loss) }
      const { succeeded } = await auditLog.administer({
        operationId: step.operationId,
        compare: records.map(({ kv }) => unchanged(kv.key, kv.modRevision)),
        success: [...records.map(record => decided(record, settled)), ...kept.map(key => remove(key))],
        entry: { actor: by, action: 'lost-sale-settled', subject: last.kv.key, detail: { number } },
      })
      if (!succeeded) throw new Refusal('EDITED_MEANWHILE', { what: number })
    },

    /** Restores the order as recorded in the journals, with the same numbers, so that its tickets stay valid. */
    async bringBack({ username: by }, step) {
      for (let tries = 0; ; tries++) {
        const { lost, loss } = await found(options, step)
        if (lost.settled?.broughtBack) return
        if (!loss || tries === planTries) throw new Refusal('EDITED_MEANWHILE', { what: lost.number })
        const plan = await planned(options, loss)
        // The backup may predate the upgrade after which this order was sold.
        if (plan.after.entries) await raiseFor(options, { username: by }, formatVersions.entries)
        const skipped = await Promise.all(plan.behind.map(till => skipNumbers(options, by, till)))
        if (skipped.includes(false)) continue
        if (await auditLog.inTurn(() => carryOut(options, { by, operationId: step.operationId }, loss, plan)))
          return
      }
    },
  }
}

async function carryOut(
  options: LostSalesOptions,
  { by, operationId }: Pick<OrderStep, 'by' | 'operationId'>,
  loss: LostOrderChanges,
  plan: LostSalePlan,
): Promise<boolean> {
  const { auditLog, replica, terminalId, clock } = options
  const { before, after } = plan
  const at = instantOf(clock)
  const action = 'brought-back'
  const original = lostPosting(options, plan)
  const booked = await bookedAgain(options, original)
  const { payments, refunds } = lostMoney(plan)
  const unbooked = booked
    ? []
    : [...payments, ...refunds].flatMap(({ shift, receipt }) => (shift && receipt) ?? [])
  const settled = { at, by, broughtBack: true }
  const { posting } = original
  const unposted = !booked && posting?.origin?.isOutsideTotal ? { operationId, posting } : undefined
  // An older till's audit would expect records for the lost steps.
  const isRaised = reaches(replica.state, formatVersions.changes)
  const cards = isRaised ? lostCards(replica.state, plan) : []
  const money = {
    ...(cards.length > 0 && { cards }),
    ...(unbooked.length > 0 && { isUnbooked: true, left: leftBy(loss) }),
  }
  // The first record holds the money of the whole recovery.
  const decisions = plan.records.map((record, n) =>
    n === 0
      ? decided({ ...record, lost: { ...record.lost, unposted } }, { ...settled, ...money })
      : decided(record, settled),
  )
  const lost = (isRaised ? lostSteps(plan) : []).map(step => ({
    ...step,
    isRecordLost: true,
    ...(!booked && isAction(step.action, 'payment-corrected') && { shift: undefined }),
  }))
  const { succeeded } = await auditLog.administerInTurn({
    operationId,
    ...(booked && { sequences: booked.sequences }),
    compare: [...(booked?.compare ?? []), ...plan.compare],
    success: [...(booked?.success ?? []), ...plan.success, ...decisions],
    recorded(record) {
      const step = { operationId, action, at, by, terminalId, record, shift: booked?.shift, unbooked }
      const operations = [...new Set([...(before?.operations ?? []), ...after.operations, operationId])]
      if (loss.kv) requireEditable({ kv: loss.kv })
      // The plan has written the claims and indexes, so this writes only the order.
      return writeOrder(after, { ...after, operations, steps: [...(before?.steps ?? []), ...lost, step] })
    },
    entry: {
      actor: by,
      action,
      subject: orderKey(after.orderId),
      detail: { number: after.number, operationId, ...(before && { steps: lost.length }) },
      posting: booked?.posting,
    },
  })
  return succeeded
}

const decided = ({ kv, lost: { keepsPlaces: _until, ...lost } }: LostRecord, settled: LostSale['settled']) =>
  put(kv.key, keyspace.lost.encode({ ...lost, settled }))

/** Reads a lost-sale record. If the record is still unresolved, also reads everything that is missing from its order. */
async function found(options: LostSalesOptions, step: Input<'backups', 'settleLost'>) {
  const kv = await options.connection.get(keyspace.lost.key(step.terminalId, step.lostId))
  if (!kv) throw new Refusal('NOT_FOUND', { what: 'lost sale', id: step.lostId })
  const lost = keyspace.lost.edit(kv)
  if (lost.settled) return { lost }
  await options.replica.reached(kv.modRevision)
  const loss = await readLoss(options, lost.orderId)
  if (!loss) throw new Refusal('EDITED_MEANWHILE', { what: lost.number })
  return { lost, loss }
}

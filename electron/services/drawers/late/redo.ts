import { isDeepStrictEqual } from 'node:util'
import type { ConflictReason } from '#shared/backups/recovery'
import { isRefusal } from '#shared/contract/refusals'
import { merged } from '#shared/drawers/figures'
import type { Movement } from '#shared/drawers/movement'
import { type Closing, reportOf, type ShiftReport } from '#shared/drawers/report'
import { isSameShift, markOf, type Shift, safe } from '#shared/drawers/shift'
import type { Compare, Op } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { closingKey, keyspace, type LateStep } from '../../../data/keyspace'
import type { Actor } from '../../../terminal/audit-log'
import { carryOut, type PlannedDrawerStep, type StepOptions } from '../carry-out'
import type { CashBook } from '../cash-book'
import { closeShift } from '../closing'
import { missingFrom } from '../lost-money'
import { movementDetail } from '../movements'
import { readRecords } from '../records'
import { contradictionOf, trayEndOf } from './contradiction'

class Contradicted extends Error {
  constructor(readonly reason: ConflictReason) {
    super(reason.why)
  }
}

type Redoing = StepOptions & { cash: CashBook; revision: number; step: LateStep }
type Plan = PlannedDrawerStep<unknown>

/**
 * Carries out a late till's drawer step again, under its printed numbers and a new audit record. This is for steps that
 * could not be replayed, for example because an earlier sale of the same till conflicts.
 * @param resolving the part of the transaction that resolves the step's conflict
 * @returns what prevents the step; undefined once it has been carried out
 */
export async function redoStep(
  options: StepOptions,
  by: Actor,
  step: LateStep,
  resolving: { operationId: string; compare: Compare; write: Op },
): Promise<ConflictReason | undefined> {
  const { mark, movements, closing } = step
  const lastMovement = movements.map(({ number }) => number)
  const printed = { lastShift: mark.number, lastMovement: lastMovement.at(-1) ?? 0, lastZ: closing?.z ?? 0 }
  // If the series has not reached these numbers, `carryOut` first skips them.
  await options.given.note(printed)
  try {
    await carryOut(options, by, resolving.operationId, async (cash, revision) => {
      const { at, by, terminalId } = closing ?? movements[0] ?? cash.now
      Object.assign(cash.now, { at, by, terminalId })
      cash.printed = { lastShift: [mark.number], lastMovement: [...lastMovement], lastZ: [printed.lastZ] }
      const { also = [], onlyIf = [], ...plan } = await planOf({ ...options, cash, revision, step })
      return { ...plan, also: [...also, resolving.write], onlyIf: [...onlyIf, resolving.compare] }
    })
    return undefined
  } catch (error) {
    if (error instanceof Contradicted) return error.reason
    if (isRefusal(error, 'PAPER_NUMBERS_NEEDED')) return { why: 'numbers-due' }
    throw error
  }
}

async function planOf(redoing: Redoing): Promise<Plan> {
  const { action, mark, shift, closing, movements } = redoing.step
  if (closing) return action === 'shift-closed' ? close(redoing, closing) : approve(redoing, closing)
  if (action === 'cash-moved' && movements[0]) return move(redoing, movements[0])
  if (shift) await (action === 'shift-opened' ? open(redoing, shift) : update(redoing, shift))
  const detail = { ...markOf(mark), step: action }
  return { action: 'drawer-step-recovered', drawer: mark.drawer, detail, result: undefined }
}

/** @throws Contradicted unless the step's shift is open */
async function shiftOf({ connection, cash, step: { mark } }: Redoing): Promise<Shift> {
  const { shift } = cash.drawers.get(mark.drawer) ?? {}
  if (shift && isSameShift(mark, shift)) return shift
  const kv = await connection.get(closingKey(mark))
  throw kv ? closedBy(keyspace.closing.read(kv)) : new Contradicted({ why: 'earlier' })
}

const closedBy = ({ terminalId, z }: Closing) => new Contradicted({ why: 'closed', terminalId, number: z })

/** The shift comes back paused, because its till may have another tray by now. */
function open({ cash }: Redoing, late: Shift): void {
  const drawer = cash.drawer(late.drawer)
  if (drawer.shift) throw new Contradicted({ why: 'in-use', number: drawer.shift.number })
  cash.now.currency = late.currency
  const shift = cash.openTray(drawer, late.float[late.currency] ?? 0, late.day)
  if (shift.number !== late.number) throw new Contradicted({ why: 'number', number: late.number })
  const stints = late.stints.map(({ terminalId }) => ({ terminalId, from: 1, to: 0 }))
  Object.assign(shift, { state: 'paused', cashier: late.cashier, openedAt: late.openedAt, stints })
}

/** Redoes a count, a spot check or a change of till or cashier. If the shift has been used since, only a count matters. */
async function update(redoing: Redoing, late: Shift): Promise<void> {
  const { connection, cash, revision, step } = redoing
  const shift = await shiftOf(redoing)
  const { posted, movements } = await readRecords(connection, shift, revision)
  const isLater = ({ at = '' }) => Date.parse(at) > Date.parse(step.at)
  if (step.action === 'drawer-spot-counted')
    shift.spotCounts = [...(shift.spotCounts ?? []), ...(late.spotCounts?.slice(-1) ?? [])]
  else if (![...posted, ...movements, ...shift.counts].some(isLater)) {
    Object.assign(shift, { cashier: late.cashier, openedBy: late.openedBy })
    if (step.action === 'drawer-counted') shift.counts.push(...late.counts.slice(-1))
    if (late.state !== 'open') cash.takeOut(shift, late.state)
  } else if (step.action === 'drawer-counted') throw new Contradicted({ why: 'continued' })
}

/** If the printed number has been used again, the movement gets a new one, because the cash did move. */
async function move(redoing: Redoing, late: Movement): Promise<Plan> {
  const { connection, cash } = redoing
  const tray = trayEndOf(late) && (await shiftOf(redoing))
  const reason = await contradictionOf(connection, late)
  if (reason) throw new Contradicted(reason)
  const { number: _number, from: _from, to: _to, day, ...details } = late
  const [from, to] = [late.from, late.to].map(end => end && (end.drawer === safe ? cash.safeShift() : tray))
  const detail = movementDetail(cash.move(details, { from, to, day }))
  return { action: 'cash-moved', drawer: late.drawer, detail, result: undefined }
}

/** A report's net amounts. A recovered order is posted as a whole, so its counts may differ from the printed ones. */
function amountsOf({ sections }: ShiftReport) {
  const rows = sections.flatMap(({ currency, money, expectedMinor = 0 }) => [
    { name: currency, amountMinor: expectedMinor },
    ...money.map(({ method, amountMinor }) => ({ name: `${currency} ${method}`, amountMinor })),
  ])
  return new Set(
    merged(rows, ['amountMinor'], ({ name }) => name).filter(({ amountMinor }) => amountMinor !== 0),
  )
}

async function close(redoing: Redoing, late: Closing): Promise<Plan> {
  const { connection, cash, revision } = redoing
  const shift = await shiftOf(redoing)
  const report = reportOf(shift, await readRecords(connection, shift, revision))
  if (!isDeepStrictEqual(amountsOf(report), amountsOf(late.report))) {
    const isWaiting = (await missingFrom(redoing, shift.number)).some(({ is }) => is === 'lost')
    throw new Contradicted({ why: isWaiting ? 'orders' : 'figures' })
  }
  cash.takeOut(shift, 'counting')
  shift.counts = late.shift.counts
  const { cardDays, lastNumbers, note } = late
  const contents = { shift, report, revision, cardDays, lastNumbers, note, rebuiltAfterZ: cash.series.lastZ }
  const plan = closeShift(redoing, cash, contents, late.rest[shift.currency])
  if (plan.result.z !== late.z) throw new Contradicted({ why: 'number', number: late.z })
  return plan
}

async function approve({ connection }: Redoing, { shift, z, approved }: Closing): Promise<Plan> {
  const kv = await connection.get(closingKey(shift))
  if (!kv) throw new Contradicted({ why: 'earlier' })
  const closing = keyspace.closing.edit(kv)
  if (closing.z !== z) throw closedBy(closing)
  return {
    action: 'shift-approved',
    drawer: shift.drawer,
    subject: kv.key,
    detail: { ...markOf(shift), z },
    also: [put(kv.key, keyspace.closing.encode({ approved, ...closing }))],
    onlyIf: [unchanged(kv.key, kv.modRevision)],
    result: undefined,
  }
}

import { z } from 'zod'
import * as cards from '#shared/cards/card-terminal'
import { type DoneAlone, doneAlone } from '#shared/drawers/alone'
import { lastNumbers, noNumbers, skippedNumbers } from '#shared/drawers/last-numbers'
import * as movements from '#shared/drawers/movement'
import * as reports from '#shared/drawers/report'
import * as settlements from '#shared/drawers/settlement'
import * as shifts from '#shared/drawers/shift'
import { type ShiftMark, shiftMark } from '#shared/drawers/shift-mark'
import { isPlainShare } from '#shared/drawers/terms'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'
import { auditPart, chainHash } from './audit-chain'
import { formatVersions } from './format-versions'

const format = { since: '0.9.0' }

/**
 * A tray or the safe. A drawer owns its shift, so every transaction that adds to the shift's report writes either this
 * key or the till's `ledger:` key.
 */
export const drawer = aggregate('drawer', ['number'], shifts.drawer, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['number'],
  training: 'none',
  comesBack: 'with-trail',
  ...format,
})
export const drawerKey = (number: number) => drawer.key(String(number))

export const movement = aggregate('movement', ['day', 'number'], movements.movement, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: ['day', 'number'],
  training: 'none',
  comesBack: 'with-trail',
  digits: 10,
  ...format,
})
export const movementKey = ({ day, number }: movements.Movement) => movement.key(day, auditPart(number))

/** A closed shift with its Z report, keyed by the shift's day and number. */
export const closing = aggregate('closing', ['day', 'shift'], reports.closing, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'with-trail',
  digits: 10,
  ...format,
})
export const closingKey = ({ day, number }: ShiftMark) => closing.key(day, auditPart(number))

/** A closed settlement with a promoter, or a supplement to it. */
export const settlement = aggregate('settlement', ['number', 'supplement'], settlements.settlement, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: ['number', 'supplement'],
  training: 'none',
  comesBack: 'with-trail',
  digits: 10,
  ...format,
  version: formatVersions.changes,
  downgrade: stored => (isPlainShare(stored) ? stored : undefined),
})
export const settlementKey = ({ number, supplement }: { number: number; supplement: number }) =>
  settlement.key(auditPart(number), auditPart(supplement))

/** An end-of-day record from a till's card terminal. */
export const cardDay = aggregate('card-day', ['day', 'terminalId', 'at'], cards.cardDay, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  ...format,
})
export const cardDayKey = ({ day, terminalId, at }: cards.CardDay) => cardDay.key(day, terminalId, at)

/** An action that a cashier took without a supervisor. */
export const alone = aggregate('alone', ['day', 'operationId'], doneAlone, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since: '0.11.0',
})
export const aloneKey = ({ day, operationId }: Pick<DoneAlone, 'day' | 'operationId'>) =>
  alone.key(day, operationId)

/** The last numbers that the venue has issued. There is only one such key, `series:drawers`. */
export const series = aggregate(
  'series',
  ['of'],
  z.looseObject({
    ...lastNumbers.shape,
    zHash: z.string(),
    skippedShifts: z.array(skippedNumbers).optional(),
    skippedZ: z.array(skippedNumbers).optional(),
    skippedMovements: z.array(skippedNumbers).optional(),
  }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'with-trail',
    ...format,
  },
)
export type DrawerNumberSeries = ReturnType<typeof series.read>
export const seriesKey = series.key('drawers')
export const noSeries: DrawerNumberSeries = { ...noNumbers, zHash: '' }

/** What a journalled drawer step did to the shift `mark`. `shift` is its state afterwards, if the step changed it. */
export const lateStep = z.looseObject({
  action: z.string(),
  at: instant,
  mark: shiftMark,
  shift: shifts.shift.optional(),
  closing: reports.closing.optional(),
  movements: z.array(movements.movement),
})
export type LateStep = z.infer<typeof lateStep>

/** The hash of a Z report, excluding free text and the approval. */
export function closingHash(of: Omit<reports.Closing, 'hash'>): string {
  const { since: _since, note: _note, labels: _labels, approved: _approved, ...sealed } = of
  return chainHash(sealed)
}

import { useEffect, useMemo, useState } from 'react'
import { tillName } from '#shared/backups/awaited'
import type { DrawersState } from '#shared/drawers/contract'
import { safe } from '#shared/drawers/shift'
import { takenIn } from '#shared/drawers/since-closing'
import { useBaskets } from '../../../stores/baskets'
import { useReportingCopy } from '../../../stores/reporting-copy'
import { useUndecided } from '../../../stores/use-undecided'
import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'
import { daysOf, placeInDay, plusDays } from '../rules/days'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'
import { type ReconciliationDay, strayCashOf } from './figures'

/** The props of a card from which the manager can change the day. */
export interface DayCardProps {
  day: ReconciliationDay
  drawers: DrawersState
  onChanged(): void
}

/**
 * Loads a day's data from the drawers and the reports, and reloads it whenever either changes.
 * @returns the data, with `day` set only once the reports include every Z report and movement, so that the two sources
 * are consistent
 */
export function useDay(day: string, currency: string, drawers: DrawersState) {
  const filter = { from: day, until: day, currency }
  const {
    pages: [page] = [],
    state,
    again,
  } = useReports([{ names: ['by-shift', 'card-payments', 'stripe-by-till', 'safe', 'owed'], filter }])
  const open = drawers.drawers.flatMap(({ shift }) => shift ?? [])
  // Include the next day, because the bank bag is prepared the next morning.
  const days = { from: day, until: plusDays(day, 1), withMisdated: true }
  const closed = useRead(
    async () => ({ ...(await terminal.drawers.days(days)), open }),
    `${page?.revision} ${open.map(({ number, state }) => `${number} ${state}`)}`,
  )
  const { movedAtRevision = 0 } = closed.answer ?? {}
  const lacksMovement = page !== undefined && page.revision < movedAtRevision
  const copyHasIt = useReportingCopy(copy => copy.phase === 'live' && copy.revision >= movedAtRevision)
  // Reload even when Live is off, because the manager may have just recorded the missing movement on this page.
  useEffect(() => {
    if (lacksMovement && copyHasIt && state.status === 'idle') again()
  }, [lacksMovement, copyHasIt, state.status, again])
  const paying = useBaskets(state => state.paying)
  const fitting = useMemo((): ReconciliationDay | undefined => {
    if (!page || !closed.answer || lacksMovement) return
    const closings = [
      ...closed.answer.closings.filter(({ shift }) => shift.day === day && shift.drawer !== safe),
      ...(closed.answer.safeCounts ?? []).flatMap(count => (count.day === day ? count.closing : [])),
    ]
    if (closings.some(({ revision }) => revision > page.revision)) return
    const isClosed = (number: number) => closings.some(({ shift }) => shift.number === number)
    const [atEndMinor = 0, nowMinor = 0, differenceMinor = 0] = rowsOf(page, 'safe')[0]?.map(Number) ?? []
    return {
      day,
      currency,
      closings,
      misdated: closed.answer.misdated,
      recoveredShifts: closed.answer.recoveredShifts,
      tillNames: closed.answer.tillNames,
      cardDays: closed.answer.cardDays?.filter(
        cardDay => cardDay.day === day && cardDay.currency === currency,
      ),
      cardPayments: rowsOf(page, 'card-payments').map(([terminalId, at, amountMinor]) => ({
        terminalId: String(terminalId),
        at: String(at),
        amountMinor: Number(amountMinor),
      })),
      stripe: rowsOf(page, 'stripe-by-till').map(([terminalId, amountMinor]) => ({
        terminalId: String(terminalId),
        amountMinor: Number(amountMinor),
      })),
      isOver: day < drawers.today,
      unclosed: closed.answer.open.filter(
        shift => shift.drawer !== safe && shift.day <= day && !isClosed(shift.number),
      ),
      movements: closed.answer.movements.filter(
        movement => movement.currency === currency && (movement.day === day || movement.kind === 'bank-bag'),
      ),
      alone: closed.answer.alone?.filter(count => count.day === day && count.currency === currency),
      dueMinor: Number(rowsOf(page, 'owed').find(([account]) => account === 'dueBack')?.[1] ?? 0),
      taken: takenIn(rowsOf(page, 'by-shift')),
      safe: { atEndMinor, nowMinor, differenceMinor },
    }
  }, [page, closed.answer, lacksMovement, day, currency, drawers.today])
  // Do not use an effect: printing starts when `isReading` turns false, so the figures must be rendered by then.
  const [shown, setShown] = useState(fitting)
  if (fitting && fitting !== shown) setShown(fitting)
  const undecided = useUndecided()
  const isOfDay = ({ days }: { days?: [string, string] | undefined }) =>
    !days || (days[0] <= day && day <= days[1])
  const gaps = {
    lostTills: drawers.lostTills?.filter(isOfDay).map(tillName),
    skippedPapers: drawers.skippedPapers?.filter(isOfDay).flatMap(({ upTo }) => upTo),
    skippedZ: drawers.skippedZ?.filter(isOfDay) ?? [],
    skippedMovements: drawers.skippedMovements?.filter(isOfDay),
  }
  return {
    day: shown && {
      ...shown,
      leftOpen: { ...undecided, ...gaps, strayCash: strayCashOf(shown) },
      openCards: shown.isOver ? [] : paying.map(({ number }) => number),
    },
    page,
    isReading:
      state.status !== 'failed' &&
      (lacksMovement || [state, closed.state].some(({ status }) => status === 'busy')),
    state: state.status === 'failed' ? state : closed.state,
    again() {
      again()
      void closed.run()
    },
  }
}

/** For this many hours into a business day, a manager is assumed to be closing the previous day. */
const morningHours = 8

/** The business day that a manager is currently closing, returned both as a period and as a date. */
export function useUsualDay() {
  const { day: today, hour } = useVenueMoment()
  const usual = placeInDay(hour, useTelling()) < morningHours ? 'yesterday' : 'today'
  return { usual, until: daysOf(usual, today).until } as const
}

/** The last day that can be reconciled: today, unless a closed shift was opened while a clock was fast. */
export function useLastDay(today: string): string {
  const { answer } = useRead(() => terminal.drawers.days({ from: today, until: '9999-12-31' }), today)
  const last = answer?.closings.at(-1)?.shift.day ?? today
  return last > today ? last : today
}

import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { markOf } from '#shared/drawers/shift'
import { first } from './first'

/**
 * Records an evening with two trays. The first is handed over, found to be 20 short and closed, while the second stays in
 * the till.
 * @param sell makes a cash sale
 * @returns the responses for the Cash drawer screen while the first tray is waiting to be counted
 */
export async function recordDrawers(till: TerminalClient, sell: () => Promise<unknown>) {
  const { drawers } = till
  await drawers.open({ operationId: newId(), drawer: 1, floatMinor: 150_00 })
  await sell()
  await drawers.open({ operationId: newId(), drawer: 2, floatMinor: 150_00 })
  const state = await first(drawers.state(), ({ here }) => here === 2)
  const handedOver = state.drawers.find(({ number }) => number === 1)?.shift
  if (!handedOver) throw new Error('Drawer 1 has no shift')
  const shift = markOf(handedOver)
  const step = () => ({ operationId: newId(), shift })
  const milk = { kind: 'petty-cash', amountMinor: 3_40, currency: state.currency, reason: 'Milch' } as const
  await drawers.move({ ...step(), ...milk })
  const interim = await drawers.interim(step())
  const counted = { cash: { [state.currency]: (interim.report.sections[0]?.expectedMinor ?? 0) - 20_00 } }
  return {
    'drawers.state': state,
    'drawers.interim': interim,
    'drawers.activity': await drawers.activity({ shift }),
    'drawers.toCount': await drawers.toCount({ shift }),
    'drawers.count': await drawers.count({ ...step(), counted }),
    'drawers.closing': await drawers.close(step()),
    'drawers.days': await drawers.days({ from: shift.day, until: shift.day }),
  }
}

/** Records the data for the daily and accounting pages, once the reports have caught up with this Z report. */
export async function recordDay(till: TerminalClient, closed: { shift: { day: string }; revision: number }) {
  const { day } = closed.shift
  await first(till.reports.state(), state => state.phase === 'live' && state.revision >= closed.revision)
  return {
    'drawers.state': await first(till.drawers.state()),
    'reports.read': await till.reports.read([
      { names: ['by-shift', 'safe', 'owed', 'bookings'], filter: { from: day, until: day } },
    ]),
  }
}

import { newId } from '#shared/base/ids'
import { markOf, type Shift, safe, tillOf } from '#shared/drawers/shift'
import { drawerKey } from '../../data/keyspace'
import { caughtUp } from '../../terminal/caught-up'
import { hostOf } from '../../terminal/hosted'
import type { Uses } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'
import { cashier, type DemoDesk } from './desk'

/** Well above the tray numbers that the counter suggests to real users. */
const firstTray = 9

/** The simulated cashier's open shifts in this till's process. She may also be running on another demo till. */
export function shiftsOf({ replica: { state }, terminalId }: Uses<'replica' | 'terminalId'>): Shift[] {
  const isHere = ({ stints }: Shift) =>
    hostOf(state, stints[0]?.terminalId ?? '') === hostOf(state, terminalId)
  return [...state.drawers.values()].flatMap(({ shift }) =>
    shift?.drawer !== safe && shift?.cashier === cashier.username && isHere(shift) ? shift : [],
  )
}

/** Opens the simulated cashier's shift, unless her till has one for today. Her customers pay exact cash, so she needs no float. */
export async function beInShift(desk: DemoDesk): Promise<void> {
  const { state } = desk.replica
  const today = venueToday(state, desk.clock)
  if (shiftsOf(desk).some(shift => tillOf(shift) === desk.terminalId && shift.day === today)) return
  await closeShifts(desk)
  let drawer = firstTray
  while (state.drawers.get(drawerKey(drawer))?.shift) drawer++
  await desk.drawers.open(cashier, { operationId: newId(), drawer, floatMinor: 0 })
}

/** Counts and closes each of her shifts, producing its Z report. */
export async function closeShifts(desk: DemoDesk): Promise<void> {
  await caughtUp(desk)
  for (const open of shiftsOf(desk)) {
    const step = () => ({ operationId: newId(), shift: markOf(open) })
    // She has no coins to count, so she reads the expected cash, which only a manager's X report shows.
    const { report } = await desk.drawers.interim({ ...cashier, role: 'manager' }, step())
    const cash = Object.fromEntries(
      report.sections.map(section => [section.currency, section.expectedMinor ?? 0]),
    )
    await desk.drawers.count(cashier, { ...step(), counted: { cash } })
    await desk.drawers.close(cashier, step())
  }
}

import type { DrawersState } from '#shared/drawers/contract'
import { type Drawer, lastStint, type Shift, safe } from '#shared/drawers/shift'

type House = Pick<DrawersState, 'drawers' | 'today' | 'here' | 'currency' | 'provisional'>

/** `over`: its business day has ended. `provisional`: its count waits for the cluster. `closed`: it has no shift. */
export type Standing = Shift['state'] | 'over' | 'provisional' | 'closed'

export function standingOf({ number, shift }: Drawer, { today, provisional }: House): Standing {
  if (!shift) return 'closed'
  if (provisional.some(count => count.shift.number === shift.number)) return 'provisional'
  return number !== safe && shift.state !== 'counting' && shift.day < today ? 'over' : shift.state
}

/** A drawer that was never used is empty. */
export const drawerAt = ({ drawers }: House, number: number): Drawer =>
  drawers.find(own => own.number === number) ?? { number, rest: {} }

/** The tray that is in this till. */
export const trayHere = (house: House): Drawer | undefined =>
  house.here === undefined ? undefined : drawerAt(house, house.here)

/** Of the trays that were paused or counted at a till and are not closed, the one that came out last. */
export function trayLeftAt({ drawers }: House, terminalId: string): Drawer | undefined {
  const leftAt = ({ shift }: Drawer) => lastStint(shift)?.to ?? 0
  return drawers
    .filter(({ shift }) => lastStint(shift)?.terminalId === terminalId)
    .sort((one, other) => leftAt(one) - leftAt(other))
    .at(-1)
}

/** The shift that this till's cash goes into now. */
export function sellingShift(house: House): Shift | undefined {
  const tray = trayHere(house)
  return tray && standingOf(tray, house) === 'open' ? tray.shift : undefined
}

/** Today's paused shifts. */
export const pausedShifts = (house: House): Shift[] =>
  house.drawers.flatMap(own => (own.shift && standingOf(own, house) === 'paused' ? [own.shift] : []))

/** The lowest number that no tray has yet. */
export function newNumber({ drawers }: House): number {
  let number = 1
  while (drawers.some(own => own.number === number)) number++
  return number
}

/** The trays that can go into this till, the likeliest first: the user's own, closed ones, a new one, other people's. */
export function traysToPutIn(house: House, username: string | undefined): [Drawer, ...Drawer[]] {
  const paused = pausedShifts(house).map(({ drawer }) => drawerAt(house, drawer))
  const closed = house.drawers.filter(({ number, shift }) => number !== safe && !shift)
  const own = paused.filter(({ shift }) => shift?.cashier === username)
  const trays = [...own, ...closed, drawerAt(house, newNumber(house)), ...paused]
  return [...new Set(trays)] as [Drawer, ...Drawer[]]
}

/** A tray's rest. One that was never used gets as much as the house's latest shift did. */
export function usualFloatMinor(house: House, { rest }: Drawer): number | undefined {
  const shifts = house.drawers.flatMap(({ number, shift }) => (number !== safe && shift ? [shift] : []))
  const latest = shifts.sort((one, other) => one.number - other.number).at(-1)
  return rest[house.currency] ?? latest?.float[house.currency]
}

/** For how many business days a shift has been left unclosed. */
export const daysUnclosed = ({ day }: Shift, { today }: House): number =>
  (Date.parse(today) - Date.parse(day)) / 86_400_000

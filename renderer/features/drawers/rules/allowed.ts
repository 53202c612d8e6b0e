import type { DrawersState } from '#shared/drawers/contract'
import { type MadeKind, madeKind, movementWays } from '#shared/drawers/movement'
import { type Drawer, safe, tillOf } from '#shared/drawers/shift'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { statusOf } from './trays'

type DrawerUser = Pick<SessionUser, 'username' | 'role'>

/** The movement types that a user is allowed to record for a drawer. */
export function movementKinds(
  { number, shift }: Drawer,
  { here }: DrawersState,
  { role }: DrawerUser,
): MadeKind[] {
  if (number !== safe && !shift) return []
  const kinds = madeKind.options.filter(kind => {
    const { from, to, needs } = movementWays[kind]
    const ends: string[] = [from, to]
    const fits =
      number === safe ? !(ends.includes('drawer') && ends.includes('safe')) : ends.includes('drawer')
    return fits && mayCall(here === number ? needs : 'manager', role)
  })
  // The form defaults to the first type, and most safe movements are to or from the bank.
  const isUsual = (kind: MadeKind) => kind === 'from-bank' || kind === 'bank-bag'
  return kinds.sort((one, other) => Number(isUsual(other)) - Number(isUsual(one)))
}

/** Whether a kind of movement brings cash into this drawer. */
export const bringsCash = (kind: MadeKind, { number }: Drawer): boolean =>
  movementWays[kind].to === 'drawer' || (number === safe && movementWays[kind].to === 'safe')

/** The actions that a user at this till is allowed to perform on a drawer. The terminal enforces the same rules. */
export function allowedWith(drawer: Drawer, venue: DrawersState, user: DrawerUser) {
  const { number, shift } = drawer
  const status = statusOf(drawer, venue)
  const isManager = mayCall('manager', user.role)
  const isTray = number !== safe
  const isInTill = tillOf(shift) !== undefined
  const isAtHand = isManager || (isTray && (!isInTill || venue.here === number))
  const isLive = shift !== undefined && status !== 'provisional' && isAtHand
  const kinds = status === 'provisional' ? [] : movementKinds(drawer, venue, user)
  return {
    open: isTray && status === 'closed',
    putIn: status === 'paused',
    takeOut: isLive && isInTill,
    takeOver: isLive && isTray && isManager && shift.cashier !== user.username,
    cashIn: kinds.some(kind => bringsCash(kind, drawer)),
    cashOut: kinds.some(kind => !bringsCash(kind, drawer)),
    spot: isLive && isTray && status !== 'counting',
    noSale: venue.here === number,
    interim: isLive,
    count: isLive,
  }
}
export type DrawerAction = keyof ReturnType<typeof allowedWith>

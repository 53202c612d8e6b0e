import type { ChaosOptions } from '../options'

/** The chaos test options that a mutant overrides. */
export type Hunting = Partial<
  Pick<
    ChaosOptions,
    | 'faults'
    | 'operations'
    | 'terminals'
    | 'windows'
    | 'orders'
    | 'thinkMs'
    | 'leastMs'
    | 'nodes'
    | 'restores'
  >
>

/**
 * Delayed copies of a sale cannot succeed once its terminal makes another sale. Each terminal therefore has one slow
 * cashier, who sells uncontested places and then queries the outcome. The cashier does not use a hold, because it would
 * expire before the copies arrive.
 */
export const quietTills: Hunting = {
  faults: ['long silence'],
  operations: ['sell standing places at once', 'ask what became of it'],
  terminals: 4,
  windows: 1,
  thinkMs: 4_000,
  orders: 0,
  leastMs: 40_000,
}

/** Like `quietTills`, but the tills crash in the middle of a sale. */
export const dyingTills: Hunting = {
  ...quietTills,
  faults: ['terminals killed in silence'],
  thinkMs: 2_000,
}

/** Tills work on the same few orders while delayed responses make their reads stale. */
export const crossedTills: Hunting = {
  faults: ['answers delayed'],
  operations: ['hold', 'reserve', 'extend a reservation', 'collect'],
  thinkMs: 30,
  orders: 0,
  leastMs: 10_000,
}

/**
 * Tills hold the same few seats and release them immediately. A resent hold then finds a seat taken, and the original
 * request arrives after the seat has become available again.
 */
export const contestedSeats: Hunting = {
  faults: ['messages late'],
  operations: ['hold', 'let go'],
  windows: 4,
  thinkMs: 50,
  orders: 0,
  leastMs: 15_000,
}

/** Tills block, hold and release the same few seats while their reads are stale. */
export const houseSeats: Hunting = {
  faults: ['answers delayed'],
  operations: ['block', 'block a basket', 'unblock', 'unblock into a basket', 'let go'],
  thinkMs: 30,
  orders: 0,
  leastMs: 10_000,
}

/** Prices change constantly, and tills see the changes late. */
export const editedVenue: Hunting = {
  faults: ['answers delayed'],
  operations: ['sell at once', 'edit a price'],
  thinkMs: 100,
  orders: 0,
  leastMs: 15_000,
}

/** Like `editedVenue`, but selling season tickets, whose price is split in proportion to the single-ticket prices. */
export const editedSeason: Hunting = { ...editedVenue, operations: ['sell a season ticket', 'edit a price'] }

/** Seats in the pit are constantly sold, refunded and moved. */
export const movingPlans: Hunting = {
  faults: [],
  operations: ['move to the other plan', 'sell or refund a seat of the pit'],
  thinkMs: 150,
  orders: 0,
  leastMs: 20_000,
}

/** Reservations and blocks expire constantly. (Every chaos test has one terminal with a wrong clock.) */
export const wrongClock: Hunting = {
  faults: [],
  operations: ['hold', 'reserve', 'block for a while'],
  thinkMs: 200,
  orders: 0,
  leastMs: 10_000,
}

/** Reservations expire constantly, and a customer tries to pay for each one by card. */
export const askedCards: Hunting = {
  faults: [],
  operations: ['hold', 'reserve', 'collect by card'],
  thinkMs: 200,
  orders: 0,
  leastMs: 15_000,
}

/** Customers pay by link, sometimes twice or too late, and are refunded. Stripe's own faults are part of every run with it. */
export const stripePayments: Hunting = {
  faults: [],
  operations: [
    'sell through a link',
    'pay on a page that was left open',
    'poll Stripe’s events',
    'release a reservation',
    'refund',
    'void',
  ],
  nodes: 1,
  thinkMs: 200,
  orders: 30,
}

/** Every till has a customer with the same voucher, or the same gift card. */
export const contestedCodes: Hunting = {
  faults: ['answers delayed'],
  operations: ['hold', 'commit with a voucher', 'commit with a gift card', 'void'],
  thinkMs: 50,
  orders: 0,
  leastMs: 10_000,
}

/** Shifts are short, and all tills race to close them. */
export const closingTills: Hunting = {
  faults: ['answers delayed'],
  operations: [
    'open a shift',
    'sell standing places at once',
    'move cash',
    'count a drawer that is in use',
    'close a shift',
  ],
  thinkMs: 200,
  orders: 0,
  leastMs: 10_000,
}

/** Tills sell continuously, so any data lost in a restart includes sales. */
const busyTills: Hunting = { thinkMs: 50, orders: 0, leastMs: 10_000 }

/** The latest sales were stored on only two nodes. One of the nodes starts late, and the other has lost those sales. */
export const lostDisk: Hunting = { ...busyTills, faults: ['power cut and a disk lost'] }
export const olderCopy: Hunting = { ...busyTills, faults: ['power cut and an older copy'] }
/** The latest sales survive on only one node. */
export const oneLeft: Hunting = { ...busyTills, faults: ['all disks lost but one'] }

/** The tills perform the recovery, so the number of nodes does not matter. */
const smallVenue: Hunting = { nodes: 1, terminals: 2, faults: [] }
export const allTillsOn: Hunting = { ...smallVenue, restores: ['all tills on'], orders: 30 }
export const oneTillAway: Hunting = { ...smallVenue, restores: ['one till away'], orders: 60 }

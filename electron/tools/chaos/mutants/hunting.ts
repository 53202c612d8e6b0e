import type { ChaosOptions } from '../options'

/** The campaign options that a mutant overrides. */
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
 * A sale's late copies can no longer succeed once its terminal sells again. So each terminal has one slow cashier, who
 * sells uncontested places without a hold (it would expire before the copies arrive) and then asks for the outcome.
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

/** The same, for tills that die in the middle of a sale. */
export const dyingTills: Hunting = {
  ...quietTills,
  faults: ['terminals killed in silence'],
  thinkMs: 2_000,
}

/** Tills work on the same few orders while delayed answers make their reads stale. */
export const crossedTills: Hunting = {
  faults: ['answers delayed'],
  operations: ['hold', 'reserve', 'extend a reservation', 'collect'],
  thinkMs: 30,
  orders: 0,
  leastMs: 10_000,
}

/**
 * Tills that take the same few seats and let them go at once: the second copy of a hold finds a seat taken, and the
 * first one arrives when it is free again.
 */
export const contestedSeats: Hunting = {
  faults: ['messages late'],
  operations: ['hold', 'let go'],
  windows: 4,
  thinkMs: 50,
  orders: 0,
  leastMs: 15_000,
}

/** The same few seats are blocked, taken into baskets and released, by tills whose reads are stale. */
export const houseSeats: Hunting = {
  faults: ['answers delayed'],
  operations: ['block', 'block a basket', 'unblock', 'unblock into a basket', 'let go'],
  thinkMs: 30,
  orders: 0,
  leastMs: 10_000,
}

/** Prices change all the time, and tills learn of it late. */
export const editedVenue: Hunting = {
  faults: ['answers delayed'],
  operations: ['sell at once', 'edit a price'],
  thinkMs: 100,
  orders: 0,
  leastMs: 15_000,
}

/** The same while season tickets are sold, whose shares follow the single prices. */
export const editedSeason: Hunting = { ...editedVenue, operations: ['sell a season ticket', 'edit a price'] }

/** The seats of the pit are sold, refunded and moved all the time. */
export const movingPlans: Hunting = {
  faults: [],
  operations: ['move to the other plan', 'sell or refund a seat of the pit'],
  thinkMs: 150,
  orders: 0,
  leastMs: 20_000,
}

/** Reservations and blocks expire all the time. (One terminal's clock is wrong in every campaign.) */
export const wrongClock: Hunting = {
  faults: [],
  operations: ['hold', 'reserve', 'block for a while'],
  thinkMs: 200,
  orders: 0,
  leastMs: 10_000,
}

/** Reservations end all the time, and somebody comes with a card for each. */
export const askedCards: Hunting = {
  faults: [],
  operations: ['hold', 'reserve', 'collect by card'],
  thinkMs: 200,
  orders: 0,
  leastMs: 15_000,
}

/** Every till has a customer with the same voucher, or the same gift card. */
export const contestedCodes: Hunting = {
  faults: ['answers delayed'],
  operations: ['hold', 'commit with a voucher', 'commit with a gift card', 'void'],
  thinkMs: 50,
  orders: 0,
  leastMs: 10_000,
}

/** Shifts are short, and every till wants to close them. */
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

/** Tills sell all the time, so any data that a restart loses includes sales. */
const busyTills: Hunting = { thinkMs: 50, orders: 0, leastMs: 10_000 }

/** The last sales are only on a node that starts late, and on one that has lost them. */
export const lostDisk: Hunting = { ...busyTills, faults: ['power cut and a disk lost'] }
export const olderCopy: Hunting = { ...busyTills, faults: ['power cut and an older copy'] }
/** The last sales are only on one node. */
export const oneLeft: Hunting = { ...busyTills, faults: ['all disks lost but one'] }

/** The recovery is the tills' work, whatever the number of nodes. */
const smallVenue: Hunting = { nodes: 1, terminals: 2, faults: [] }
export const allTillsOn: Hunting = { ...smallVenue, restores: ['all tills on'], orders: 30 }
export const oneTillAway: Hunting = { ...smallVenue, restores: ['one till away'], orders: 60 }

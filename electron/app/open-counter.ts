import { keptIn } from '../data-folder'
import { createCardTerminal } from '../services/cards/service'
import { createCodes } from '../services/codes/service'
import { createCustomers } from '../services/customers/service'
import { keepRetention } from '../services/customers/keep-retention'
import { createDrawers } from '../services/drawers/service'
import { createEvents } from '../services/events/service'
import { planCapacity } from '../services/events/capacity'
import { createFoyer } from '../services/audience/left-orders'
import { createHalls } from '../services/halls/service'
import { createMoves } from '../services/moves/service'
import { createNotifications } from '../services/notifications/service'
import { createOrders, readOrder } from '../services/orders/service'
import { createPaper } from '../services/paper/service'
import { isSignedIn } from '../services/codes/tickets/ticket-keys'
import { createSelling } from '../services/selling/service'
import { holdLimits } from '../services/settings/hold-limits'
import { changeLimits } from '../services/settings/change-limits'
import { freeToAll } from '../services/settings/free-to-all'
import { keepTime } from '../services/selling/time/expiry'
import { createSettings } from '../services/settings/service'
import { createSigning } from '../services/signing/service'
import { createUsers } from '../services/users/service'
import { createApprovals } from '../services/users/approvals'
import { createPasswordKeeper } from '../services/users/password-keeper'
import { createPins } from '../services/users/pins'
import type { Enrolled } from './join-cluster'
import { untilReached, untilReachedOrMended } from '../terminal/patience'
import type { Running } from '../terminal/running'
import type { TerminalOptions } from './start-terminal'

/**
 * Starts the services for selling and for handling sold orders. First settles the work that an earlier run left open.
 */
export async function openCounter(terminal: Enrolled, options: TerminalOptions, running: Running) {
  const { connection, replica, book, clock, ownDir: dataDir } = terminal
  const limits = () => ({
    ...holdLimits(replica),
    ...changeLimits(replica),
    freeToAll: freeToAll(replica.state),
  })
  const { ticketKey, provisionalCounts, givenNumbers } = keptIn(dataDir)
  const pins = createPins({ connection, book })
  const drawers = await createDrawers({ ...terminal, witnesses: pins, provisionalCounts, givenNumbers })
  running.atEnd(drawers.stop)
  const { isCounted } = drawers
  const selling = running.add(
    await createSelling({ ...terminal, dataDir, isCounted, holdTtlMs: () => limits().holdTtlMs }),
  )
  const signing = running.add(await untilReached(() => createSigning(terminal), options))
  selling.onDone(signing.wake)
  drawers.onDone(signing.wake)
  const paper = running.add(
    await untilReached(
      () =>
        createPaper({
          ...terminal,
          dataDir,
          ticketKey,
          drawers,
          signing,
          printers: options.printers,
          readOrder: orderId => readOrder(connection, orderId),
        }),
      options,
    ),
  )
  selling.onDone(paper.after)
  drawers.onDone(paper.afterDrawer)
  const cardTerminal = running.add(
    await createCardTerminal({
      ...terminal,
      dataDir,
      readOrder: orderId => readOrder(connection, orderId),
      print: paper.printLines,
    }),
  )
  selling.onDone(cardTerminal.after)
  const foyer = running.add(
    createFoyer({ ...terminal, readOrder: orderId => readOrder(connection, orderId) }),
  )
  selling.onDone(foyer.after)
  await untilReachedOrMended(paper.listTicketKey, options)
  await untilReachedOrMended(async () => {
    await selling.recover()
    for (const { order } of selling.recovered()) await paper.recovered(order)
    await paper.recoverClosings()
    await cardTerminal.recover()
    signing.wake()
  }, options)
  running.add(drawers.forSteps.given.follow())
  running.add(keepTime({ ...terminal, selling, random: Math.random }))

  const customers = running.add(createCustomers({ ...terminal, passwords: createPasswordKeeper(clock) }))
  running.add(keepRetention(terminal, customers))
  return {
    paper,
    signing,
    cardTerminal,
    foyer,
    customers,
    selling,
    drawers,
    events: running.add(createEvents({ ...terminal, refundEvent: selling.refundEvent })),
    notifications: running.add(createNotifications(terminal)),
    halls: createHalls(terminal),
    moves: running.add(createMoves({ ...terminal, buyers: customers, planCapacity })),
    orders: createOrders({ ...terminal, buyers: customers, limits }),
    codes: createCodes({ connection, book, isSigned: text => isSignedIn(replica.state, text) }),
    users: createUsers({ connection, replica, book, clock }),
    pins,
    approvals: createApprovals(clock),
    settings: createSettings({ ...terminal, inForce: limits }),
  }
}

export type Counter = Awaited<ReturnType<typeof openCounter>>

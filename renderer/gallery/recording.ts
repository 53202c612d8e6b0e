import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { type ReportName, reportNames } from '#shared/reports/reports'
import { first } from './first'
import { recordDay, recordDrawers } from './record-drawers'
import { recordHalls } from './record-halls'

/** The time of the recording, a Thursday morning. The gallery's clock is set slightly later. */
export const recordedAt = '2026-03-12T09:00:00.000Z'

/** The responses of a real till in the demo venue. `npm run gallery:record` writes them to recorded.json. */
export type Recording = Awaited<ReturnType<typeof record>>

const snapshot = async <Item extends { kind: string }>(feed: Promise<AsyncIterable<Item>>) =>
  (await first(feed)) as Extract<Item, { kind: 'snapshot' }>

/** @param till a client that is signed in as an admin */
export async function record(till: TerminalClient) {
  const events = await snapshot(till.events.feed({}))
  const inventoryOf = (name: string) =>
    snapshot(
      till.events.inventory({
        eventId: events.value.events.find(event => event.name === name)?.eventId ?? '',
      }),
    )
  const standing = await inventoryOf('Night Freight')
  const offerOf = ({ value: { event, ticketTypes } }: typeof standing) => {
    const [type] = ticketTypes
      .filter(({ salesUntil }) => !salesUntil)
      .sort((one, other) => one.rank - other.rank)
    const { priceType = '', priceMinor = 0 } = type?.prices[0] ?? {}
    return { wanted: { eventId: event.eventId, ticketType: type?.type ?? '', priceType }, priceMinor }
  }
  const { wanted, priceMinor } = offerOf(standing)
  const sell = () =>
    till.selling.sellAtOnce({
      orderId: newId(),
      wanted: [{ ...wanted, pick: 'any', count: 2 }],
      expectedMinor: 2 * priceMinor,
      payments: [{ method: 'cash', amountMinor: 2 * priceMinor, tenderedMinor: 100_00 }],
    })
  const sale = await sell()
  const seats = [{ ...offerOf(await inventoryOf('The Salt Road')).wanted, pick: 'best', count: 3 } as const]
  const sold = { basketId: newId(), orderId: newId() }
  const { totalMinor } = await till.selling.hold({ ...sold, wanted: seats })
  await till.selling.commit({
    ...sold,
    payments: [{ method: 'cash', amountMinor: totalMinor, tenderedMinor: totalMinor }],
  })
  const ofCounter = {
    'events.feed': await snapshot(till.events.feed({})),
    'selling.baskets': await snapshot(till.selling.baskets({})),
    'selling.prepare': {},
    'selling.sellAtOnce': sale,
    'selling.overdue': await till.selling.overdue({ eventId: wanted.eventId }),
    'baskets.aside': await snapshot(till.baskets.aside({})),
    'paper.jobs': await snapshot(till.paper.jobs({})),
    'drawers.state': await first(till.drawers.state()),
    'approvals.approvers': await till.approvals.approvers(),
    'approvals.cashiers': await till.approvals.cashiers(),
    'orders.find': await till.orders.find({ of: { by: 'recent', at: 'all' } }),
    'orders.view': await snapshot(till.orders.view({ orderId: sold.orderId })),
  }
  const basket = await till.selling.hold({ basketId: newId(), orderId: newId(), wanted: seats })
  const answers = { ...ofCounter, ...(await ofOffice(till)), ...(await ofCluster(till)) }
  const seated = await inventoryOf('The Salt Road')
  const { eventId } = seated.value.event
  const reports = await reportsOf(till, eventId)
  // These run last, because they make more sales and move the recorded event to another plan.
  const drawers = await recordDrawers(till, sell)
  const day = await recordDay(till, drawers['drawers.closing'])
  await till.selling.release({ basketId: basket.basketId })
  const { beforeMove, ...withHall } = await recordHalls(till, eventId)
  return { answers: { ...answers, ...beforeMove }, seated, standing, basket, reports, withHall, drawers, day }
}

async function ofOffice(till: TerminalClient) {
  const discount = { kind: 'percentage', basisPoints: 1_250 } as const
  await till.codes.setVoucher({ operationId: newId(), code: 'CLUB26', wanted: { name: 'Club', discount } })
  await till.codes.issueGift({ operationId: newId(), code: 'K7M4-92XP', amountMinor: 50_00, currency: 'EUR' })
  return {
    'codes.vouchers': await till.codes.vouchers({}),
    'codes.gifts': await till.codes.gifts({}),
    'events.choices': await till.events.choices(),
    'events.lists': await till.events.lists(),
    'users.list': await till.users.list(),
    'settings.read': await till.settings.read(),
    'summaries.state': await first(till.summaries.state()),
    'paper.ticketKeys': await till.paper.ticketKeys({}),
    'reports.state': await first(till.reports.state(), ({ phase }) => phase === 'live'),
  }
}

async function ofCluster(till: TerminalClient) {
  await till.backups.backUp({})
  await till.integrityCheck.begin({})
  return {
    'backups.state': await first(till.backups.state(), ({ lastVerified, task }) =>
      Boolean(lastVerified && !task),
    ),
    'backups.missing': await first(till.backups.missing()),
    'integrityCheck.state': await first(till.integrityCheck.state(), ({ result }) => result !== undefined),
    'cluster.health': await first(till.cluster.health(), ({ lastBackup }) => lastBackup !== undefined),
    'readiness.look': await till.readiness.look({}),
    'readiness.computer': await till.readiness.computer({}),
    'access.state': await till.access.state(),
    'invitations.state': { ...(await first(till.invitations.state())), addresses: ['192.0.2.7'] },
    'updates.state': await first(till.updates.state()),
    'keyspace.unreadable': await snapshot(till.keyspace.unreadable({})),
    'system.welcome': await till.system.welcome(),
    'system.status': await snapshot(till.system.status({})),
  }
}

/** Enough rows to fill a table and to cover a week by hour. */
const rowsKept = 90

/** Runs every report for the last 28 days. Reports that need an event use `eventId`. */
async function reportsOf(till: TerminalClient, eventId: string) {
  const ofEvent = ['seats', 'seats-packed', 'pace', 'settlement']
  const ofRun: ReportName[] = ['run-dates', 'run-zones', 'run-prices', 'run-weekdays', 'run-seats']
  const filter = { from: '2026-02-13', until: recordedAt.slice(0, 10) }
  const pages = await till.reports.read([
    { names: reportNames.filter(name => ![...ofEvent, ...ofRun].includes(name)), filter },
    { names: ofRun, filter: { ...filter, productionId: 'salt-road' } },
    { names: reportNames.filter(name => ofEvent.includes(name)), filter: { ...filter, eventId } },
  ])
  return pages
    .flatMap(page => page.reports)
    .map(({ name, rows }) => ({ name, rows: name === 'run-pace' ? rows : rows.slice(0, rowsKept) }))
}

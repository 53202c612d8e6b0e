import { expect } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { DrawersState } from '#shared/drawers/contract'
import { draftOf, lineOf, type SettlementDraft } from '#shared/drawers/settlement'
import { markOf } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import type { SettlementTerms } from '#shared/drawers/terms'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { type Clock, systemClock } from '../../platform/clock'
import { startApp, type TestApp } from './app'
import { untilReportsStart } from './patience'
import { admin } from './printing-till'
import { newSale, standing } from './terminal'
import { asUpdatedVenue } from './updated-venue'
import { openSmallVenue, smallVenue } from './venue'
import { workerCluster } from './worker-cluster'

const dayMs = 86_400_000
const cashier = { username: 'cas', name: 'Cas Ortega', password: 'lighthouse-8' }

export interface DrawerTill {
  app: TestApp
  manager: TerminalClient
  cashier: TerminalClient
}

/** The small venue with the rule "no cash without a shift". The tills' clocks start at noon. The data is audited at the end. */
export async function startDrawerVenue({ isRaised = true } = {}) {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys)
  let aheadMs = dayMs / 2 - (Date.now() % dayMs)
  const clockOf = (offMs: number): Clock => ({ ...systemClock, now: () => Date.now() + aheadMs + offMs })
  const apps = new Set<TestApp>()
  let isSetUp = false

  return {
    keys,
    endpoint: cluster.endpoints[0] ?? '',
    /** The business day `later` days after the first. */
    day: (later = 0) => new Date(Date.now() + aheadMs + later * dayMs).toISOString().slice(0, 10),
    passDays(days: number) {
      aheadMs += days * dayMs
    },
    async start({ offMs = 0, ...more }: { offMs?: number; endpoints?: string[]; dataDir?: string } = {}) {
      const app = await startApp(cluster, { namespace: keys.namespace, clock: clockOf(offMs), ...more })
      apps.add(app)
      const till: DrawerTill = { app, manager: app.page(), cashier: app.page() }
      const signIn = (page: TerminalClient, { username, password }: typeof admin) =>
        page.session.signIn({ username, password })
      if (isSetUp) await signIn(till.manager, admin)
      else {
        const setUp = () => till.manager.session.setUp({ ...admin, operationId: newId(), needsShifts: true })
        await (isRaised ? setUp() : asUpdatedVenue(keys, till.manager, setUp))
        await till.manager.users.create({ ...cashier, role: 'cashier', operationId: newId() })
      }
      isSetUp = true
      await signIn(till.cashier, cashier)
      await drawersWhen(till.cashier, ({ rules }) => rules.isRequired)
      return till
    },
    async stop({ app }: DrawerTill) {
      apps.delete(app)
      await app[Symbol.asyncDispose]()
    },
    async [Symbol.asyncDispose]() {
      const { violations } = await auditKeyspace(keys)
      for (const app of apps) await app[Symbol.asyncDispose]()
      expect(violations).toEqual([])
    },
  }
}

/** Waits for the first drawer state that satisfies `is`. */
export async function drawersWhen(page: TerminalClient, is: (state: DrawersState) => unknown) {
  for await (const state of await page.drawers.state()) if (is(state)) return state
  throw new Error('the feed ended')
}

export async function openShift(
  page: TerminalClient,
  drawer: number,
  floatMinor: number,
): Promise<ShiftMark> {
  await page.drawers.open({ operationId: newId(), drawer, floatMinor })
  const shiftIn = ({ drawers, here }: DrawersState) =>
    here === drawer ? drawers.find(({ number }) => number === drawer)?.shift : undefined
  return markOf(shiftIn(await drawersWhen(page, shiftIn)) as ShiftMark)
}

/** Sells standing places at 15.00 each. */
export async function sellFor(page: TerminalClient, method: 'cash' | 'card', count = 1) {
  const amountMinor = count * smallVenue.floor.adultMinor
  const { order } = await page.selling.sellAtOnce({
    orderId: newSale().orderId,
    wanted: standing(count),
    expectedMinor: amountMinor,
    payments: [
      method === 'cash' ? { method, amountMinor, tenderedMinor: amountMinor } : { method, amountMinor },
    ],
  })
  return order
}

/** Counts the euros in a tray and closes its shift. */
export async function closeWith(page: TerminalClient, shift: ShiftMark, countedMinor: number) {
  await page.drawers.count({ operationId: newId(), shift, counted: { cash: { EUR: countedMinor } } })
  return page.drawers.close({ operationId: newId(), shift })
}

/** Builds a manager's settlement request, once the statement shows the given number of tickets. */
export async function settlementAt(
  { reports }: TerminalClient,
  tickets: number,
  agreed: Partial<SettlementTerms> = {},
) {
  const filter = { from: '2026-01-01', until: '2026-01-01' }
  const read = async () => {
    const [page] = await reports.read([{ names: ['statement'], filter }])
    return page?.reports[0]?.rows.map(lineOf) ?? []
  }
  await expect.poll(read, untilReportsStart).toMatchObject([{ tickets }])
  const eventIds = (await read()).map(({ eventId }) => eventId)
  const [figures] = (await reports.read([statementQuestion(eventIds, 'EUR')])).map(statementIn)
  const terms = { shareBasisPoints: 33_33, ...agreed }
  const { settlements, last } = await reports.settlements({})
  const seen = draftOf(
    settlements,
    { eventIds, currency: 'EUR', now: [], ...figures, last },
    terms,
  ) as SettlementDraft
  return { operationId: newId(), eventIds, seen, paidBy: 'cash' as const }
}

import { join } from 'node:path'
import { type AnyRouter, implement, os as plain } from '@orpc/server'
import pino from 'pino'
import { contract } from '#shared/contract/index'
import type { EventSummary, Inventory, InventoryChange } from '#shared/events/contract'
import type { Basket } from '#shared/selling/contract'
import { servePages } from '../../electron/application/router/serve'
import { pageFiles } from '../../electron/application/web/serving/page-files'
import { startBrowserHost } from '../../electron/hosts/browser'

/** A fake terminal that serves a venue and its changes to the built page, without a cluster. */
export interface RecordedTerminal extends AsyncDisposable {
  /** The URL that opens the page with the venue on the screen. */
  readonly address: string
  /** Sends a change to every page. */
  play(change: InventoryChange): void
}

const page = join(import.meta.dirname, '..', '..', 'out', 'renderer')
const eventId = 'arena'

export async function startRecordedTerminal(inventory: Inventory): Promise<RecordedTerminal> {
  const log = pino({ level: 'silent' })
  const told = new Set<(change: InventoryChange) => void>()
  const baskets = new Set<(baskets: Basket[]) => void>()
  let revision = 1
  let open: Basket[] = []
  const rows = new Set<(row: EventSummary) => void>()
  const play = (change: InventoryChange) => {
    revision++
    for (const tell of told) tell(change)
    // Also update the event's row in the list, as a real terminal does.
    const sold = revision % 1_000
    for (const tell of rows) tell({ ...summary, sold, left: summary.capacity - sold })
  }
  const os = implement(contract)
  const user = { username: 'cashier', name: 'Cashier', role: 'cashier' as const }
  const seats = inventory.areas.reduce((sum, { area }) => sum + area.capacity, 0)
  const summary = {
    ...inventory.event,
    capacity: seats,
    left: seats,
    access: 0,
    sold: 0,
    held: 0,
    blocked: 0,
  }

  const router = {
    system: {
      welcome: os.system.welcome.handler(() => ({
        version: '0',
        terminalId: 'T01',
        venueName: 'Arena',
        timeZone: 'Europe/Dublin',
        empty: false,
        charges: {},
        demoUsers: [],
      })),
      status: os.system.status.handler(({ signal }) =>
        only(signal, {
          phase: 'selling' as const,
          since: new Date().toISOString(),
          nodes: [],
          revision,
          welcomeRevision: 1,
          unreadable: 0,
          clockDeviations: [],
          confirmMs: 4,
        }),
      ),
    },
    session: { resume: os.session.resume.handler(() => ({ token: 'recorded', user })) },
    events: {
      feed: os.events.feed.handler(async function* ({ signal }) {
        yield snapshot({ events: [summary] })
        yield* following(rows, signal, row => ({
          kind: 'change' as const,
          revision,
          value: { changed: [row], removed: [] },
        }))
      }),
      inventory: os.events.inventory.handler(async function* ({ signal }) {
        yield snapshot(inventory)
        yield* following(told, signal, value => ({ kind: 'change' as const, revision, value }))
      }),
    },
    baskets: {
      aside: os.baskets.aside.handler(({ signal }) => only(signal, { baskets: [] })),
    },
    selling: {
      baskets: os.selling.baskets.handler(async function* ({ signal }) {
        const told = (now: Basket[]) => ({ baskets: now, recovered: [], cutShort: [], paying: [] })
        yield snapshot(told(open))
        yield* following(baskets, signal, now => ({ kind: 'change' as const, revision, value: told(now) }))
      }),
      hold: os.selling.hold.handler(({ input }) => {
        const [before] = open
        const lines = input.wanted.flatMap(want => (want.pick === 'slot' ? [lineOf(inventory, want)] : []))
        const all = [...(before?.lines ?? []), ...lines]
        const basket: Basket = {
          basketId: input.basketId,
          orderId: input.orderId,
          currency: 'EUR',
          lines: all,
          deadlineInMs: 600_000,
          fees: [],
          taxes: [],
          totalMinor: all.reduce((sum, line) => sum + line.priceMinor, 0),
        }
        open = [basket]
        for (const tell of baskets) tell(open)
        for (const { areaId, slot } of lines) play({ slots: { [areaId]: [[slot, 'h', 'T01']] } })
        return basket
      }),
    },
  }
  const host = await startBrowserHost({
    port: 0,
    log,
    files: await pageFiles(page),
    servePage: servePages(
      { router: withSilence(router), openPage: () => ({ session: {}, close() {} }) },
      log,
    ),
  })
  const { origin, search } = new URL(host.address)
  return {
    address: `${origin}/${search}#/counter/${eventId}`,
    play,
    [Symbol.asyncDispose]: () => host.close(),
  }

  function snapshot<T>(value: T) {
    return { kind: 'snapshot' as const, epoch: 'recorded', revision, value }
  }

  async function* only<T>(signal: AbortSignal | undefined, value: T) {
    yield snapshot(value)
    await new Promise(resolve => signal?.addEventListener('abort', resolve, { once: true }))
  }
}

/** Stubs all remaining procedures that a page may call. They never resolve, so they have no effect. */
function withSilence(router: Record<string, AnyRouter>): AnyRouter {
  const waits = plain.handler(() => new Promise<never>(() => {}))
  return Object.fromEntries(
    Object.entries(contract).map(([domain, procedures]) => {
      const names = Object.keys(procedures)
      return [domain, { ...Object.fromEntries(names.map(name => [name, waits])), ...router[domain] }]
    }),
  )
}

/** Yields a message for each value sent to `listeners` from now on, until `signal` aborts. */
async function* following<T, M>(
  listeners: Set<(value: T) => void>,
  signal: AbortSignal | undefined,
  message: (value: T) => M,
): AsyncGenerator<M> {
  const waiting: T[] = []
  let wake = () => {}
  const listen = (value: T) => {
    waiting.push(value)
    wake()
  }
  listeners.add(listen)
  signal?.addEventListener('abort', () => wake(), { once: true })
  try {
    while (!signal?.aborted) {
      const next = waiting.shift()
      if (next !== undefined) yield message(next)
      else await new Promise<void>(resolve => (wake = resolve))
    }
  } finally {
    listeners.delete(listen)
  }
}

function lineOf(
  inventory: Inventory,
  want: { areaId: string; slot: number; ticketType: string; priceType: string },
): Basket['lines'][number] {
  const { event, ticketTypes } = inventory
  const type = ticketTypes.find(ticketType => ticketType.type === want.ticketType)
  const price = type?.prices.find(price => price.priceType === want.priceType)
  return {
    eventId,
    areaId: want.areaId,
    slot: want.slot,
    areaName: want.areaId,
    placeLabel: `Seat ${want.slot}`,
    eventName: event.name,
    eventStart: event.start,
    ticketType: want.ticketType,
    ticketName: type?.name ?? '',
    priceType: want.priceType,
    priceName: price?.name ?? '',
    priceMinor: price?.priceMinor ?? 0,
  }
}

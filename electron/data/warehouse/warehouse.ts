/**
 * The process that maintains the reporting copy. It is separate so that neither a heavy report nor a corrupt file affects
 * selling. It exits with the application, or earlier if it is idle.
 */
import { isRefusal } from '#shared/contract/refusals'
import type { WarehouseState } from '#shared/reports/contract'
import { connect } from '../../cluster/etcd/connection'
import { rm } from '../../platform/os/file-system'
import { log, workFor } from '../../platform/processes/within'
import { type Loader, startLoader } from './loader'
import type {
  FromWarehouse,
  ProcessCalls,
  Resumption,
  ToWarehouse,
  WarehouseCalls,
  WarehousePlan,
} from './protocol'
import { queryCopy } from './reports/query'
import { readReports } from './reports/read'
import { openStore, type Store } from './store'
import { writeSummary } from './summary'
import { type CalendarSettings, calendarOf, readCalendarSettings, type VenueCalendar } from './venue-days'

let running: { calls: ProcessCalls; close(): Promise<void> } | undefined
/** The venue's time at the latest request. */
let askedAtMs = 0
let beginning = Promise.resolve()

async function begin(plan: WarehousePlan, resumption?: Resumption): Promise<typeof running> {
  const { file, ...access } = plan
  const connection = connect({ ...access, seed: `warehouse-${process.pid}`, log })
  let opened:
    | { store: Store; loader: Loader; settings: CalendarSettings; calendar: VenueCalendar }
    | undefined
  let state: WarehouseState = { phase: 'opening' }
  const onState = (next: WarehouseState) => {
    state = next
    tell({ type: 'state', state })
  }

  const open = async (resumed?: Resumption) => {
    try {
      const settings = resumed?.settings ?? (await readCalendarSettings(connection))
      const calendar = calendarOf(settings)
      const store = await openStore(file, calendar.name)
      const revision = resumed && (await skipUnchanged(store, resumed))
      if (revision !== undefined) onState({ phase: 'live', revision })
      const onVenueChange = () => void inTurn(() => reopenIfOtherThan(calendar.name))
      const loader = await startLoader({
        connection,
        store,
        momentOf: calendar.momentOf,
        log,
        onState,
        onVenueChange,
      })
      opened = { store, loader, settings, calendar }
    } catch (error) {
      log.error({ 'event.action': 'warehouse-failed', err: error }, 'cannot open the reporting database')
      onState({ phase: 'failed', problem: String(error) })
    }
  }
  const close = async () => {
    const { store, loader } = opened ?? {}
    opened = undefined
    await loader?.close()
    store?.close()
  }
  /** Reopening the file rebuilds its rows if the rule for business days has changed. */
  const reopenIfOtherThan = async (known: string) => {
    const settings = await readCalendarSettings(connection)
    const calendar = calendarOf(settings)
    if (opened) Object.assign(opened, { settings, calendar })
    if (calendar.name === known) return
    await close()
    await open()
  }
  let turn: Promise<void> = Promise.resolve()
  const inTurn = (work: () => Promise<void>): Promise<void> => {
    turn = turn.then(work).catch(error => {
      log.error({ 'event.action': 'warehouse-failed', err: error }, 'cannot reopen the reporting database')
    })
    return turn
  }
  await inTurn(() => open(resumption))

  const read: WarehouseCalls['read'] = async questions => {
    if (!opened || state.phase !== 'live') throw new Error('not ready')
    return readReports(opened.store, questions, askedAtMs, opened.calendar).catch((error: unknown) => {
      log.error({ 'event.action': 'report-failed', err: error }, 'cannot read a report')
      throw error
    })
  }
  return {
    calls: {
      read,
      writeSummary: plan => writeSummary(read, plan),
      async query(sql) {
        if (!opened || state.phase !== 'live') throw new Error('not ready')
        return queryCopy(opened.store, sql)
      },
      async bookmark(quietMs) {
        await turn
        const position = state.phase === 'live' ? opened?.loader.restingAt(quietMs) : undefined
        return position && opened && { position, settings: opened.settings }
      },
      rebuild: () =>
        inTurn(async () => {
          await opened?.loader.close()
          // Keep the rows that only this copy has (ended baskets), unless the file cannot be written at all.
          const isEmptied = await opened?.store.clear().then(
            () => true,
            () => false,
          )
          await close()
          if (!isEmptied && file !== ':memory:')
            for (const own of [file, `${file}.wal`]) await rm(own, { force: true })
          await open()
        }),
    },
    async close() {
      await inTurn(close)
      connection.close()
    },
  }
}

/** @returns the store's new revision, or undefined if this is not the store that the bookmark was made for */
async function skipUnchanged(store: Store, { position, unchangedUntil }: Resumption) {
  const stored = await store.position()
  if (stored?.clusterId !== position.clusterId || stored.revision < position.revision) return undefined
  const revision = Math.max(stored.revision, unchangedUntil)
  await store.write([], { ...stored, revision })
  return revision
}

async function answer({ id, call, input, nowMs }: Extract<ToWarehouse, { type: 'ask' }>) {
  askedAtMs = nowMs
  try {
    await beginning
    if (!running) throw new Error('not begun')
    const ask = running.calls[call] as (given: unknown) => Promise<unknown>
    tell({ type: 'answer', id, value: await ask(input) })
  } catch (error) {
    tell({ type: 'refused', id, detail: isRefusal(error, 'QUERY_FAILED') ? error.data.detail : undefined })
  }
}

const tell = workFor<ToWarehouse, FromWarehouse>(
  message => {
    if (message.type === 'ask') return void answer(message)
    beginning = beginning.then(async () => {
      await running?.close()
      running = await begin(message.plan, message.resumption)
    })
  },
  async () => running?.close(),
)

import { isDeepStrictEqual } from 'node:util'
import { isGivenUp } from '#shared/backups/awaited'
import type { ProcedureName, Service } from '#shared/contract/service'
import type { DrawersState, ProvisionalCount } from '#shared/drawers/contract'
import type { LastDrawerNumbers } from '#shared/drawers/last-numbers'
import { markOf, safe, tillOf, usualRules } from '#shared/drawers/shift'
import { coded } from '#shared/languages/coded'
import { ClusterFailure } from '../../cluster/etcd/model'
import { drawerKey, keyspace, seriesKey } from '../../data/keyspace'
import { drawerRulesOf, keptOf, type ObservableState, toldState, venueCurrency } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord } from '../../terminal/edit-record'
import type { PersistedValue } from '../../terminal/kept'
import type { TerminalParts } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'
import type { Orders } from '../orders'
import { createClosings } from './closing'
import { createCounting } from './counting'
import type { DrawerDone } from './drawer-done'
import { markedIfRestored } from './from-backup'
import { openGivenNumbers } from './given-numbers'
import { createLooseCash } from './loose-cash'
import { createMovements, type Witnesses } from './movements'
import type { DrawerOperator, DrawerOptions } from './options'
import { asksOwnPaperOf, asksPaperOf, createPaperNumbers } from './paper-numbers'
import { openProvisionalCounts } from './provisional'
import { createShifts, requireReach } from './shifts'

/** The venue's drawers: their shifts, movements, counts and Z reports. */
export interface Drawers
  extends Service<'drawers', Exclude<ProcedureName<'drawers'>, 'state'>, DrawerOperator> {
  readonly state: ObservableState<DrawersState>
  /** The dependencies that a drawer step needs besides the till's own. Settlements are drawer steps too. */
  readonly forSteps: Pick<DrawerOptions, 'given' | 'tell'>
  /** Calls `listener` after each step at this till. The listener must not throw. */
  onDone(listener: (done: DrawerDone) => void): void
  /** Whether the shift has a pending provisional count, in which case it accepts no more sales. */
  isCounted(shift: number): boolean
  stop(): Promise<void>
}

interface DrawersOptions extends TerminalParts {
  orders: Orders
  witnesses: Witnesses
  provisionalCounts: PersistedValue<ProvisionalCount[]>
  givenNumbers: PersistedValue<LastDrawerNumbers>
}

export async function createDrawers(parts: DrawersOptions): Promise<Drawers> {
  const { replica, terminalId, clock, witnesses, provisionalCounts: kept } = parts
  const listeners: ((done: DrawerDone) => void)[] = []
  const forSteps: Drawers['forSteps'] = {
    given: await openGivenNumbers(parts, parts.givenNumbers),
    tell(done) {
      if (done) for (const listener of listeners) listener(done)
    },
  }
  const options = { ...parts, ...forSteps }
  const counting = createCounting(options)
  const closings = createClosings(options)
  const onChange = () => {
    const now = stateOf(parts, provisional.list())
    if (!isDeepStrictEqual(now, state.state())) state.set(now)
  }
  const provisional = await openProvisionalCounts({ ...options, kept, counting, closings, onChange })
  const state = toldState(stateOf(parts, provisional.list()))
  // Heartbeats trigger the update when the business day changes.
  const stopListening = replica.onChange(({ anew, drawers, welcome, presences, kinds }) => {
    const isOfNumbers = [keyspace.series, keyspace.terminal, keyspace.era].some(({ name }) => kinds.has(name))
    if (anew || drawers || welcome || isOfNumbers || presences.size > 0) onChange()
  })

  return {
    ...createShifts(options),
    ...createMovements({ ...options, witnesses }),
    ...createLooseCash(options),
    ...closings,
    ...createPaperNumbers(options),
    interim: counting.interim,
    toCount: counting.toCount,
    activity: counting.activity,
    spotCount: counting.spotCount,
    async count(by, step) {
      const { operationId, counted } = step
      const waiting = provisional.list().find(count => count.shift.number === step.shift.number)
      if (waiting) return { is: 'provisional', count: waiting }
      try {
        await counting.record(by, step)
      } catch (error) {
        const shift = replica.state.drawers.get(drawerKey(step.shift.drawer))?.shift
        // Other tills may still be taking cash and dropping it into the safe, so a count of their trays or the safe would
        // be unreliable.
        const isAtHand =
          shift?.number === step.shift.number &&
          shift.drawer !== safe &&
          (tillOf(shift) ?? terminalId) === terminalId
        if (!(error instanceof ClusterFailure) || error.kind === 'refused' || !isAtHand) throw error
        requireReach(by, shift, terminalId)
        const count = { operationId, shift: markOf(shift), counted, at: instantOf(clock), by: by.username }
        return { is: 'provisional', count: await provisional.add(count) }
      }
      return counting.compare(step.shift)
    },
    async setRules(by, { seen, wanted }) {
      const kind = keyspace.config.drawers
      const what = coded.thing.drawers()
      await editRecord(options, { kind, key: kind.key(), by, what }, (now = usualRules) => {
        const value = withChangedFields(what, { now, seen, wanted })
        return value ? { value, action: 'drawer-rules-set', detail: value } : { value: now }
      })
    },
    state,
    forSteps,
    onDone: listener => void listeners.push(listener),
    isCounted: number => provisional.list().some(({ shift }) => shift.number === number),
    stop() {
      stopListening()
      return provisional.close()
    },
  }
}

function stateOf(
  { replica, terminalId, clock }: TerminalParts,
  provisional: ProvisionalCount[],
): DrawersState {
  const { state } = replica
  const drawers = [...state.drawers.values()]
    .sort((one, other) => one.number - other.number)
    .map(drawer =>
      drawer.shift ? { ...drawer, shift: markedIfRestored({ replica, terminalId }, drawer.shift) } : drawer,
    )
  const series = keptOf(state, keyspace.series).get(seriesKey)
  return {
    rules: drawerRulesOf(state),
    today: venueToday(state, clock),
    currency: venueCurrency(state),
    drawers,
    here: drawers.find(({ shift }) => tillOf(shift) === terminalId)?.number,
    offTills: drawers
      .flatMap(({ shift }) => tillOf(shift) ?? [])
      .filter(till => till !== terminalId && !state.presences.has(till)),
    provisional,
    asksPaperOf: asksPaperOf({ replica, terminalId }),
    asksOwnPaperOf: asksOwnPaperOf({ replica, terminalId }),
    lostTills: [...state.terminals.values()]
      .filter(isGivenUp)
      .map(till => ({ terminalId: till.terminalId, name: till.name, days: till.gap?.days })),
    skippedPapers: [...state.terminals.values()].flatMap(({ terminalId, name, skippedPapers }) =>
      skippedPapers ? { terminalId, name, ...skippedPapers } : [],
    ),
    skippedZ: series?.skippedZ,
    skippedMovements: series?.skippedMovements,
    people: Object.fromEntries([...state.staff.values()].map(({ username, name }) => [username, name])),
  }
}

import type { BackgroundJob } from '../cluster/background-job'
import type { Capability, Terminal, TerminalKind } from './capability'

type AnyCapability = Capability<unknown, unknown, unknown, TerminalKind>
export type Floors = readonly (readonly AnyCapability[])[]

type Flat<List> = List extends readonly [infer Floor extends readonly unknown[], ...infer Above]
  ? [...Floor, ...Flat<Above>]
  : []

type AddCapabilities<List, Kind, Has> = List extends readonly [
  Capability<infer Needs, infer Gives, infer Routes, infer AlsoIn>,
  ...infer Rest,
]
  ? Kind extends AlsoIn | 'counter' | (AlsoIn extends 'training' ? 'test-copy' : never)
    ? Has extends Needs
      ? AddCapabilities<Rest, Kind, Has & Gives & { routes: Routes }>
      : { startsBeforeWhatItNeeds: Exclude<keyof Needs, keyof Has> }
    : AddCapabilities<Rest, Kind, Has>
  : Has

/**
 * A terminal with its capabilities' services and routes. If a capability is listed before one that it needs, this type is
 * an error name instead.
 */
export type Started<List extends Floors, Kind extends TerminalKind, Base extends Terminal> = AddCapabilities<
  Flat<List>,
  Kind,
  Base & { backgroundJobs: readonly BackgroundJob[] }
>

/**
 * Starts the capabilities for a kind of terminal, one floor (layer) at a time. Each floor creates its services, settles
 * work left open by an earlier run and starts its background jobs before the next floor starts.
 */
export async function startCapabilities<
  List extends Floors,
  Kind extends TerminalKind,
  Base extends Terminal,
>(floors: List, kind: Kind, base: Base): Promise<Started<List, Kind, Base>> {
  const terminal = { ...base, routes: {}, backgroundJobs: [] as BackgroundJob[] }
  const isTestCopy = kind === 'test-copy'
  const fits = (other: TerminalKind) => other === kind || (isTestCopy && other === 'training')
  for (const floor of floors) {
    const own = floor.filter(({ alsoIn }) => kind === 'counter' || alsoIn?.some(fits))
    for (const { start } of own) Object.assign(terminal, await start(terminal))
    await base.patience.untilReachedOrMended(async () => {
      for (const { recover } of own) await recover?.(terminal)
    })
    for (const { backgroundJobs, routes } of own) {
      Object.assign(terminal.routes, routes?.(terminal))
      if (isTestCopy) continue
      for (const backgroundJob of backgroundJobs?.(terminal) ?? []) {
        terminal.backgroundJobs.push(base.running.add(backgroundJob))
        backgroundJob.begin()
      }
    }
  }
  return terminal as unknown as Started<List, Kind, Base>
}

import { stoppedPhases } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { Topology } from '#shared/computers/topology'
import { appText } from '../../../ui/text'
import { holdersOf } from '../../computers/holders'
import { foundAt } from '../health/findings'

/** A message for the venue's admin, shown on any screen. */
export interface Alert {
  /** An alert is replaced by any later alert that has the same `about` value. */
  about: string
  tone: 'ok' | 'warn' | 'danger'
  says: string
}

/**
 * The alerts for a change from one till status to the next. Empty during start-up or if there was no previous status.
 * @param isShared whether the venue's computers form the cluster, in which case `happenedToComputers` reports the
 * unreachable ones
 */
export function happened(
  before: TerminalStatus | undefined,
  after: TerminalStatus | undefined,
  isShared = false,
): Alert[] {
  if (!before || !after || before.phase === 'starting' || after.phase === 'starting') return []
  const text = appText.alerts
  const [was, is] = [stoppedPhases.includes(before.phase), stoppedPhases.includes(after.phase)]
  const alerts: Alert[] = []
  if (!was && is) alerts.push({ about: 'selling', tone: 'danger', says: text.stopped })
  if (was && !is) alerts.push({ about: 'selling', tone: 'ok', says: text.goesOn })
  // The nodes become unreachable shortly before the till reports that selling has stopped.
  const sells = !is && 2 * after.nodes.filter(node => node.answers).length > after.nodes.length
  const isPlanned = before.isMakingRoom || after.isMakingRoom
  for (const { name, endpoint, answers } of isShared || isPlanned ? [] : after.nodes) {
    const own = before.nodes.find(node => node.endpoint === endpoint)
    const about = endpoint
    if (own?.answers && !answers) alerts.push({ about, tone: 'warn', says: text.silent(name, sells) })
    if (own && !own.answers && answers) alerts.push({ about, tone: 'ok', says: text.back(name) })
  }
  const known = warningsOf(before).map(({ about }) => about)
  for (const warning of warningsOf(after))
    if (!known.includes(warning.about)) alerts.push({ ...warning, tone: 'warn' })
  return alerts
}

/** The alerts raised when other computers that store data become unreachable or come back online. */
export function happenedToComputers(before: Topology | undefined, after: Topology | undefined): Alert[] {
  const text = appText.alerts
  const known = holdersOf(before)
  return holdersOf(after)
    .filter(
      ({ id, isThis, answers }) => !isThis && known.some(node => node.id === id && node.answers !== answers),
    )
    .map(({ id: about, name, answers }) =>
      answers
        ? { about, tone: 'ok', says: text.back(name) }
        : { about, tone: 'warn', says: text.silent(name, after?.canSell === true) },
    )
}

/** A problem that needs an admin but does not stop selling. */
interface Warning {
  /** Identifies the warning, even when the figures in its text change. */
  about: string
  says: string
}

/** Warnings about the responding nodes, and about clocks that are or may be wrong. */
const warningsOf = ({ nodes, clockDeviations }: TerminalStatus): Warning[] => [
  ...foundAt(nodes).map(({ is, names, says }) => ({ about: `${is} ${names}`, says })),
  ...clockDeviations.map(({ terminalId, aheadMs, isSure }) => ({
    about: `clock ${terminalId}`,
    says: isSure
      ? appText.clocks.wrong(terminalId, aheadMs)
      : `${appText.clocks.differ(terminalId, aheadMs)}.`,
  })),
]

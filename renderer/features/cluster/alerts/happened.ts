import { stoppedPhases } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import { appText } from '../../../ui/text'
import { warningsOf } from './warnings'

/** A message for the person who looks after the house, shown on any screen. */
export interface Alert {
  /** A later alert with the same `about` replaces this one. */
  about: string
  tone: 'ok' | 'warn' | 'danger'
  says: string
}

/** What changed from one status of the till to the next; nothing while it starts or no status was known. */
export function happened(before: TerminalStatus | undefined, after: TerminalStatus | undefined): Alert[] {
  if (!before || !after || before.phase === 'starting' || after.phase === 'starting') return []
  const text = appText.alerts
  const [was, is] = [stoppedPhases.includes(before.phase), stoppedPhases.includes(after.phase)]
  const alerts: Alert[] = []
  if (!was && is) alerts.push({ about: 'selling', tone: 'danger', says: text.stopped })
  if (was && !is) alerts.push({ about: 'selling', tone: 'ok', says: text.goesOn })
  for (const { name, endpoint, answers } of after.nodes) {
    const own = before.nodes.find(node => node.endpoint === endpoint)
    const about = endpoint
    if (own?.answers && !answers) alerts.push({ about, tone: 'warn', says: text.silent(name, !is) })
    if (own && !own.answers && answers) alerts.push({ about, tone: 'ok', says: text.back(name) })
  }
  const known = warningsOf(before).map(({ about }) => about)
  for (const warning of warningsOf(after))
    if (!known.includes(warning.about)) alerts.push({ ...warning, tone: 'warn' })
  return alerts
}

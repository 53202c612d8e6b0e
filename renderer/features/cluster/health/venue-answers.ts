import type { Topology } from '#shared/computers/topology'
import { computersText, healthText } from '../../../ui/text/later'
import { holdersOf } from '../../computers/holders'
import { stopWords } from '../../computers/standstill/stop-words'
import { namesOf, votersOf } from '../../computers/way'
import type { HealthAnswer } from './answers'

type HealthAnswers = Record<'sells' | 'mayFail' | 'backup', HealthAnswer>

/** Adjusts the node-based answers using the venue's topology. */
export function inComputers(
  answers: HealthAnswers,
  topology: Topology | undefined,
  timeZone: string,
): HealthAnswers {
  if (!topology || topology.way === 'others') return answers
  const { sells, mayFail, backup } = answers
  const { stop } = topology
  return {
    sells:
      stop && stop.is !== 'starting'
        ? {
            ...sells,
            value: healthText.canSell.no,
            evidence: stopWords({ topology, stop }, timeZone).says,
            tone: 'danger',
          }
        : sells,
    // If the venue has only one computer, a failed node is more urgent, so keep the node-based answer.
    mayFail:
      !topology.isShared && !stop && mayFail.tone !== 'neutral'
        ? mayFail
        : { ...mayFail, ...spareOf(topology) },
    backup:
      stop?.is === 'switch-on' && backup.tone === 'ok'
        ? { ...backup, evidence: computersText.backupThere(stop.names), tone: 'warn' }
        : backup,
  }
}

function spareOf(topology: Topology): Omit<HealthAnswer, 'question'> {
  const text = computersText.mayFail
  const voters = votersOf(topology)
  const [main = ''] = namesOf(voters)
  const evidence =
    topology.way === 'three'
      ? text.three(voters.filter(({ isOn, node }) => isOn && node !== 'stopped').length, voters.length)
      : text[topology.way === 'one' ? 'one' : 'copy'](main)
  const { nothing, nothingMore, computers } = healthText.mayFail
  if (topology.stop || (topology.isShared && !topology.canSell))
    return { value: nothingMore, evidence, tone: 'danger' }
  if (topology.mayFail > 0) return { value: computers(topology.mayFail), evidence, tone: 'ok' }
  if (topology.way === 'three') return { value: nothingMore, evidence, tone: 'warn' }
  return {
    value: topology.way === 'one' ? nothing : text.aCopy,
    evidence,
    tone: holdersOf(topology).every(({ answers }) => answers) ? 'neutral' : 'warn',
  }
}

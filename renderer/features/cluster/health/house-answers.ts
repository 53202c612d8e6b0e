import type { House } from '#shared/computers/house'
import { computersText, healthText } from '../../../ui/text/later'
import { holdersOf } from '../../computers/holders'
import { stopWords } from '../../computers/standstill/stop-words'
import { namesOf, votersOf } from '../../computers/way'
import type { Answer } from './answers'

type Answers = Record<'sells' | 'mayFail' | 'backup', Answer>

/** The answers of the nodes, corrected by what is known about the house's computers. */
export function inComputers(answers: Answers, house: House | undefined, timeZone: string): Answers {
  if (!house || house.way === 'others') return answers
  const { sells, mayFail, backup } = answers
  const { stop } = house
  return {
    sells:
      stop && stop.is !== 'starting'
        ? {
            ...sells,
            value: healthText.canSell.no,
            evidence: stopWords({ house, stop }, timeZone).says,
            tone: 'danger',
          }
        : sells,
    // A node that has failed on the only computer is the more urgent news.
    mayFail:
      !house.isShared && !stop && mayFail.tone !== 'neutral' ? mayFail : { ...mayFail, ...spareOf(house) },
    backup:
      stop?.is === 'switch-on' && backup.tone === 'ok'
        ? { ...backup, evidence: computersText.backupThere(stop.names), tone: 'warn' }
        : backup,
  }
}

function spareOf(house: House): Omit<Answer, 'question'> {
  const text = computersText.mayFail
  const voters = votersOf(house)
  const [main = ''] = namesOf(voters)
  const evidence =
    house.way === 'three'
      ? text.three(voters.filter(({ isOn, node }) => isOn && node !== 'stopped').length, voters.length)
      : text[house.way === 'one' ? 'one' : 'copy'](main)
  const { nothing, nothingMore, computers } = healthText.mayFail
  if (house.stop || (house.isShared && !house.canSell))
    return { value: nothingMore, evidence, tone: 'danger' }
  if (house.mayFail > 0) return { value: computers(house.mayFail), evidence, tone: 'ok' }
  if (house.way === 'three') return { value: nothingMore, evidence, tone: 'warn' }
  return {
    value: house.way === 'one' ? nothing : text.aCopy,
    evidence,
    tone: holdersOf(house).every(({ answers }) => answers) ? 'neutral' : 'warn',
  }
}

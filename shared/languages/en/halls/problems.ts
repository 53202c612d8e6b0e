import type { ProblemKind } from '../../../halls/problems'
import { count, counted, isOne, seats } from '../format'

/** `where` names the first seat or the area that has the problem. */
type ProblemSentence = (of: { count: number; limit: number; where: string }) => string

const have = (n: number) => (isOne(n) ? 'has' : 'have')
const first = (of: { count: number; where: string }) => `${isOne(of.count) ? ':' : ', such as'} ${of.where}.`

export const planProblemsText = {
  check: 'Problems with the plan',
  isFine: (n: number) => `Capacity ${count(n)}. No problems found.`,
  problems: {
    empty: () => 'The plan has no seats or standing areas yet.',
    'too-many-seats': of => `The plan has ${seats(of.count)}. The maximum is ${count(of.limit)}.`,
    'too-many-areas': of => `The plan has ${count(of.count)} areas. The maximum is ${count(of.limit)}.`,
    'section-too-large': of =>
      `${of.where} has ${seats(of.count)}. Split it into sections of at most ${count(of.limit)}.`,
    'doubled-id': of => `${count(of.count)} seats or areas have duplicate IDs. Import the file without IDs.`,
    'doubled-name': of => `${count(of.count)} areas are called ${of.where}.`,
    'doubled-label': of => `${seats(of.count)} have duplicate labels${first(of)}`,
    'same-spot': of => `${seats(of.count)} overlap${first(of)}`,
    'no-zone': of => `${seats(of.count)} ${have(of.count)} no price zone${first(of)}`,
    'no-wheelchair': of =>
      `${counted(of.count, 'companion seat')} ${have(of.count)} no wheelchair space${first(of)}`,
    'too-many-held': of => `${seats(of.count)} are held. The maximum is ${count(of.limit)}.`,
    'held-twice': of => `Hold either a wheelchair space or the seats it replaces, but not both: ${of.where}.`,
    'over-capacity': of =>
      `The plan’s capacity is ${count(of.count)}, but the hall is licensed for ${count(of.limit)}.`,
    'no-companion': of =>
      `${counted(of.count, 'wheelchair space')} ${have(of.count)} no companion seat${first(of)}`,
  } satisfies Record<ProblemKind, ProblemSentence>,
}

import type { PlanSeat } from '../../../halls/plan'
import type { ProblemKind } from '../../../halls/problems'
import type { HoldKind } from '../../../selling/block'
import { count, counted, isOne, seats } from '../format'
import { placeText } from './places'

/** `where` names the first seat or the area that has the problem. */
type ProblemSentence = (of: { count: number; limit: number; where: string }) => string

const have = (n: number) => (isOne(n) ? 'has' : 'have')
const first = (of: { count: number; where: string }) => `${isOne(of.count) ? ':' : ', such as'} ${of.where}.`

/** What is said about a plan wherever it is shown. */
export const planText = {
  stage: 'Stage',
  /** A tier that is only a number gets its noun. */
  level: (name: string) => (/^-?\d+$/.test(name) ? `Tier ${name}` : name),
  places: (n: number) => counted(n, 'place'),
  seatAt: placeText.seat,
  kinds: {
    seat: 'Ordinary seat',
    wheelchair: 'Wheelchair place',
    companion: 'Companion seat',
    'restricted-view': 'Restricted view',
  } satisfies Record<PlanSeat['kind'], string>,
  holds: {
    house: 'House',
    artist: 'Artists',
    press: 'Press',
    technical: 'Technical',
    access: 'Access',
    quota: 'Another seller',
  } satisfies Record<HoldKind, string>,
  check: 'What is wrong with the plan',
  isFine: (n: number) => `${counted(n, 'place')}. Nothing is wrong.`,
  problems: {
    empty: () => 'The plan has no places yet.',
    'too-many-seats': of => `The plan has ${seats(of.count)}; ${count(of.limit)} is the most.`,
    'too-many-areas': of => `The plan has ${count(of.count)} areas; ${count(of.limit)} is the most.`,
    'section-too-large': of =>
      `${of.where} has ${seats(of.count)}. Split it into sections of at most ${count(of.limit)}.`,
    'doubled-id': of => `${count(of.count)} seats or areas share their ids. Import the file without its ids.`,
    'doubled-name': of => `${count(of.count)} areas are called ${of.where}.`,
    'doubled-label': of => `${seats(of.count)} share their labels${first(of)}`,
    'same-spot': of => `${seats(of.count)} stand on top of each other${first(of)}`,
    'no-zone': of => `${seats(of.count)} ${have(of.count)} no price zone${first(of)}`,
    'no-wheelchair': of =>
      `${counted(of.count, 'companion seat')} ${have(of.count)} no wheelchair place${first(of)}`,
    'too-many-held': of => `${seats(of.count)} are held; ${count(of.limit)} is the most.`,
    'held-twice': of => `Hold a wheelchair place or the seats that it replaces, not both: ${of.where}.`,
    'over-capacity': of => `${count(of.count)} places, but the hall is licensed for ${count(of.limit)}.`,
    'no-companion': of =>
      `${counted(of.count, 'wheelchair place')} ${have(of.count)} no companion seat${first(of)}`,
  } satisfies Record<ProblemKind, ProblemSentence>,
}

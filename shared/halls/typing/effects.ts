import type { TypedPlanLine } from './lines'
import type { RowDetailName } from './rules'

const ofSection: RowDetailName[] = ['isStageless', 'level', 'side', 'door', 'zoneName']
const marks: RowDetailName[] = [
  'door',
  'zoneName',
  'grade',
  'heldFor',
  'isRemovable',
  'special',
  'hasCompanions',
]
const changes: RowDetailName[] = [...marks, 'without', 'withoutSeats', 'withoutNamed']
const ofSeats: RowDetailName[] = [...ofSection, ...changes, 'seats', 'withoutRows', 'obstacle', 'scheme']

/** The topics that each kind of line uses. A phrase about any other topic is reported. */
const used = {
  alone: ['isStageless', 'isGap'],
  standing: ['isStageless', 'level', 'door'],
  heading: [...ofSection, 'isGap'],
  marking: ofSeats,
  drawing: [...ofSeats, 'isFromRight', 'aisles', 'isGap', 'isCurved'],
} satisfies Record<string, RowDetailName[]>

export const marksSeats = ({ phrases }: TypedPlanLine): boolean => marks.some(topic => phrases.has(topic))
export const changesSeats = ({ phrases }: TypedPlanLine): boolean => changes.some(topic => phrases.has(topic))

/**
 * The phrases in a line that were understood but have no effect.
 * @param missed the topics that matched nothing in this line's rows
 */
export function idleIn(
  line: TypedPlanLine,
  kind: keyof typeof used,
  missed: Partial<Record<RowDetailName, boolean>> = {},
): string[] {
  const { scheme, special } = line
  const topics: RowDetailName[] = used[kind]
  const isIdle: typeof missed = {
    ...missed,
    hasCompanions: special ? special.kind !== 'wheelchair' : kind !== 'marking',
    isFromRight: scheme === 'odd-left' || scheme === 'odd-right',
    isGap: line.aisles !== undefined,
    scheme: kind === 'marking' && scheme !== 'odd' && scheme !== 'even',
    // After the rows of a section, "left" could also mean their left half.
    side: line.rows !== undefined && !line.heading,
  }
  const idle = [...line.phrases].filter(([topic]) => isIdle[topic] || !topics.includes(topic))
  return [...line.overruled, ...idle.map(([, phrase]) => phrase)]
}

import type { BlockWhy } from '../selling/block'
import { mayCall, type Role } from '../users/roles'

/** The kinds of hold that a manager chooses from. */
export const ruledKinds = ['house', 'artist', 'press', 'technical', 'access', 'group', 'quota'] as const
export type RuledKind = (typeof ruledKinds)[number]

export const holdColours = ['blue', 'violet', 'red', 'grey', 'green', 'orange', 'pink'] as const
export const holdSellers = ['cashier', 'manager', 'nobody'] as const
/** `either` releases places when their section or their price sells out. It is the rule for unsold wheelchair spaces. */
export const soldOutRules = ['never', 'section', 'price', 'either'] as const

export type HoldRule = {
  letter: string
  colour: (typeof holdColours)[number]
  soldBy: (typeof holdSellers)[number]
  /** The hold is due for release this many minutes before the start. */
  minutesBefore: number | null
  whenSoldOut: (typeof soldOutRules)[number]
  /** Whether a hold goes on sale automatically when it is due. If not, the Front of house screen offers to release it. */
  goesByItself: boolean
}
export type HoldRules = Record<RuledKind, HoldRule>

const kept = { minutesBefore: null, whenSoldOut: 'never', goesByItself: false } as const

export const usualHoldRules: HoldRules = {
  house: { ...kept, letter: 'H', colour: 'blue', soldBy: 'cashier', minutesBefore: 30 },
  artist: { ...kept, letter: 'A', colour: 'violet', soldBy: 'manager', minutesBefore: 60 },
  press: { ...kept, letter: 'P', colour: 'red', soldBy: 'manager', minutesBefore: 60 },
  technical: { ...kept, letter: 'T', colour: 'grey', soldBy: 'nobody' },
  access: { ...kept, letter: 'W', colour: 'green', soldBy: 'cashier', whenSoldOut: 'either' },
  group: { ...kept, letter: 'G', colour: 'orange', soldBy: 'cashier' },
  quota: { ...kept, letter: 'Q', colour: 'pink', soldBy: 'manager', minutesBefore: 120 },
}

/** The kind whose rule applies to a block. Undefined for withdrawn slots and for kinds from later releases. */
export function ruledKindOf({ kind }: Pick<BlockWhy, 'kind'>): RuledKind | undefined {
  if (kind === 'withdrawn' || kind === 'other') return undefined
  return kind === 'kill' ? 'technical' : kind === 'companion' ? 'access' : kind
}

export function ruleOf(rules: HoldRules, why: Pick<BlockWhy, 'kind'>): HoldRule | undefined {
  const kind = ruledKindOf(why)
  return kind && rules[kind]
}

export function maySell(rule: HoldRule | undefined, role: Role | undefined): boolean {
  const soldBy = rule?.soldBy ?? 'manager'
  return soldBy !== 'nobody' && mayCall(soldBy, role)
}

/** When a block is due for release: at a set time, when something sells out, or whichever comes first. */
export interface HoldEnd extends Pick<HoldRule, 'whenSoldOut' | 'goesByItself'> {
  atMs?: number
}

export function endOf(rules: HoldRules, why: BlockWhy, start: string): HoldEnd {
  if (why.releaseAt) return { atMs: Date.parse(why.releaseAt), whenSoldOut: 'never', goesByItself: true }
  const { minutesBefore, whenSoldOut, goesByItself } = (!why.stays && ruleOf(rules, why)) || kept
  const at = minutesBefore !== null && { atMs: Date.parse(start) - minutesBefore * 60_000 }
  return { whenSoldOut, goesByItself, ...at }
}

/** Whether a block's release time is after the start, which can happen if the start is brought forward. */
export const goesAfterStart = ({ releaseAt }: BlockWhy, start: string): boolean =>
  releaseAt !== undefined && Date.parse(releaseAt) > Date.parse(start)

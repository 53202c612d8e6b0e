import { type PackRules, usualPackRules } from '#shared/packs/pack'
import { settingOf } from '../../data/replica'
import type { Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import { found } from '../../terminal/edit-record'
import type { Orders } from '../orders'
import type { Paper } from '../paper'
import type { Selling } from '../selling'
import type { Settings } from '../settings'

export type Needs = { computer: Computer; settings: Settings; orders: Orders; selling: Selling; paper: Paper }
export type Parts = Terminal & Needs

export const rulesOf = ({ replica }: Parts): PackRules => settingOf(replica.state, 'packs') ?? usualPackRules

export const tillName = ({ replica }: Parts, terminalId: string): string =>
  replica.state.terminals.get(terminalId)?.name || terminalId

/** @throws Refusal `NOT_FOUND` */
export function performanceOf({ replica }: Parts, eventId: string) {
  const inventory = found(replica.state.inventories.get(eventId), 'event', eventId)
  return { inventory, event: found(inventory.event, 'event', eventId).value }
}

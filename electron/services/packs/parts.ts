import { type OfflinePackRules, usualPackRules } from '#shared/packs/pack'
import { settingOf } from '../../data/replica'
import type { Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import { found } from '../../terminal/edit-record'
import type { Orders } from '../orders'
import type { PrintService } from '../paper'
import type { SellingService } from '../selling'
import type { SettingsService } from '../settings'

export type OfflinePackServices = {
  computer: Computer
  settings: SettingsService
  orders: Orders
  selling: SellingService
  paper: PrintService
}
export type OfflinePackDependencies = Terminal & OfflinePackServices

export const rulesOf = ({ replica }: OfflinePackDependencies): OfflinePackRules =>
  settingOf(replica.state, 'packs') ?? usualPackRules

export const tillName = ({ replica }: OfflinePackDependencies, terminalId: string): string =>
  replica.state.terminals.get(terminalId)?.name || terminalId

/** @throws Refusal `NOT_FOUND` */
export function performanceOf({ replica }: OfflinePackDependencies, eventId: string) {
  const inventory = found(replica.state.inventories.get(eventId), 'event', eventId)
  return { inventory, event: found(inventory.event, 'event', eventId).value }
}

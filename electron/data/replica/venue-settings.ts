import { type KioskRules, usualAudienceRules } from '#shared/audience/audience'
import { currencyOfCountry } from '#shared/base/countries'
import { type DrawerRules, usualRules } from '#shared/drawers/shift'
import { type HoldRules, usualHoldRules } from '#shared/house-seats/rules'
import type { Charges } from '#shared/selling/charges'
import { formatVersions, keyspace } from '../keyspace'
import type { ReplicaState } from './state'

type Config = typeof keyspace.config
type ReplicaSettings = Pick<ReplicaState, 'settings'>

/** A setting from this terminal's replica, or undefined if it is absent or unreadable. */
export const settingOf = <Name extends keyof Config>({ settings }: ReplicaSettings, name: Name) =>
  settings.get(keyspace.config[name].key()) as ReturnType<Config[Name]['read']> | undefined

/** The taxes and fees that the venue and its productions apply to tickets. */
export function venueCharges(state: ReplicaSettings): Charges {
  const { tax, addedTaxes, fee, secondFee, roundsEuro } = settingOf(state, 'selling') ?? {}
  const { productions } = settingOf(state, 'charges') ?? {}
  const region = settingOf(state, 'region')
  const currency = currencyOfCountry(region?.country)
  return {
    ...(tax && { tax }),
    ...(addedTaxes && { addedTaxes }),
    ...(fee && { fee }),
    ...(secondFee && { secondFee }),
    ...(roundsEuro && { roundsEuro }),
    ...(region && currency && { localCoin: { currency, coinMinor: region.coinMinor } }),
    ...(productions && { productions }),
  }
}

export const venueFormatVersion = (state: ReplicaSettings): number =>
  settingOf(state, 'level')?.level ?? formatVersions.first

export const drawerRulesOf = (state: ReplicaSettings): DrawerRules =>
  settingOf(state, 'drawers') ?? usualRules

export const ownMethodsOf = (state: ReplicaSettings) => settingOf(state, 'paymentMethods')?.methods ?? []

export const holdRulesOf = (state: ReplicaSettings): HoldRules =>
  settingOf(state, 'holds')?.rules ?? usualHoldRules

export const audienceRulesOf = (state: ReplicaSettings): KioskRules =>
  settingOf(state, 'audience') ?? usualAudienceRules

/** The currency of new events and shifts. If the settings have none, it is that of an existing event or of the country. */
export function venueCurrency(state: Pick<ReplicaState, 'settings' | 'inventories'>): string {
  const set = settingOf(state, 'venue')?.currency
  if (set) return set
  for (const { event } of state.inventories.values()) if (event) return event.value.currency
  return currencyOfCountry(settingOf(state, 'region')?.country) ?? 'EUR'
}

/**
 * A link to the kiosk that works outside the venue, or undefined if no public address is set.
 * @param path begins with a slash
 */
export function publicLink(state: ReplicaSettings, path: string): string | undefined {
  const address = settingOf(state, 'publicAddress')
  return address && address.url + path
}

/** Like `publicLink`, for the online shop. Undefined while it is off. */
export function shopLink(state: ReplicaSettings, path: string): string | undefined {
  const { terminalId, address } = settingOf(state, 'shop') ?? {}
  return terminalId && address && address + path
}

import { coded, englishOf } from '#shared/languages/coded'
import { chargeRules } from './charges'
import { codeRules } from './codes'
import { closingRules, drawerMoneyRules, drawerNumberRules, drawerTrailRules } from './drawers'
import { entryRules } from './entries'
import { leaseRules } from './leases'
import { outboxIndex } from './mail'
import { moneyRules, oneCurrency } from './money'
import { monthSeal } from './months'
import { numberFormRules, numberRules } from './numbers'
import { ownerClaim, ownerRules } from './owners'
import { peopleRules } from './people'
import { pickupRules } from './pickups'
import { placeRules } from './places'
import { postingLinkRules, postingRules } from './postings'
import { purchaseRules } from './purchases'
import { recordRules } from './records'
import { settlementRules } from './settlements'
import { signatureRules } from './signatures'
import { stripeRules } from './stripe'
import { terminalCounts } from './terminal-counts'
import { chainRules, trailRules } from './trail'
import { rawRules, valueRules } from './values'
import { venueRules } from './venue'
import { offerOrder } from './waiting'

export { closingRules, rawRules, valueRules }

/** The rules checked for each audit record as it is read. */
export const linkRules = [...chainRules, ...postingLinkRules]

/** The rules checked for each order as it is read. */
export const orderRules = [...moneyRules, ...chargeRules, ...numberFormRules]

/** The rules checked after everything has been read. */
export const keyspaceRules = [
  ...venueRules,
  ...placeRules,
  ...ownerRules,
  ownerClaim,
  ...leaseRules,
  oneCurrency,
  ...numberRules,
  ...trailRules,
  ...recordRules,
  ...peopleRules,
  offerOrder,
  ...purchaseRules,
  outboxIndex,
  ...pickupRules,
  ...codeRules,
  ...stripeRules,
  ...drawerNumberRules,
  ...drawerTrailRules,
  ...drawerMoneyRules,
  ...postingRules,
  ...settlementRules,
  monthSeal,
  ...signatureRules,
  terminalCounts,
]

/** The English description of each rule, keyed by name. */
export const sentences: ReadonlyMap<string, string> = new Map(
  [rawRules, valueRules, orderRules, linkRules, closingRules, entryRules, keyspaceRules].flatMap(rules =>
    rules.map(({ name }): [string, string] => [name, englishOf(coded.rule[name]())]),
  ),
)

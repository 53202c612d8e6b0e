import { type IntegrityCheckTopic, integrityCheckTopics } from '#shared/cluster/integrity-check-contract'
import { rawRules, valueRules } from './rules'
import { chargeRules } from './rules/charges'
import { codeRules } from './rules/codes'
import { closingRules, drawerMoneyRules, drawerNumberRules, drawerTrailRules } from './rules/drawers'
import { entryRules } from './rules/entries'
import { leaseRules } from './rules/leases'
import { outboxIndex } from './rules/mail'
import { moneyRules, oneCurrency } from './rules/money'
import { monthSeal } from './rules/months'
import { numberFormRules, numberRules } from './rules/numbers'
import { ownerClaim, ownerRules } from './rules/owners'
import { peopleRules } from './rules/people'
import { pickupRules } from './rules/pickups'
import { placeRules } from './rules/places'
import { postingLinkRules, postingRules } from './rules/postings'
import { purchaseRules } from './rules/purchases'
import { recordRules } from './rules/records'
import { settlementRules } from './rules/settlements'
import { signatureRules } from './rules/signatures'
import { stripeRules } from './rules/stripe'
import { terminalCounts } from './rules/terminal-counts'
import { chainRules, trailRules } from './rules/trail'
import { venueRules } from './rules/venue'
import { offerOrder } from './rules/waiting'

/** The rules for each integrity check topic. */
const rulesOf: Record<IntegrityCheckTopic, readonly { name: string }[]> = {
  places: [...placeRules, ...ownerRules],
  orders: [ownerClaim, ...pickupRules],
  money: [
    ...moneyRules,
    ...chargeRules,
    ...codeRules,
    ...stripeRules,
    oneCurrency,
    ...postingLinkRules,
    ...postingRules,
    ...drawerMoneyRules,
    ...settlementRules,
    monthSeal,
  ],
  numbers: [...numberFormRules, ...numberRules, ...drawerNumberRules],
  trail: [
    ...chainRules,
    ...trailRules,
    ...recordRules,
    ...closingRules,
    ...drawerTrailRules,
    ...signatureRules,
  ],
  customers: [...peopleRules, ...purchaseRules, outboxIndex, offerOrder],
  baskets: leaseRules,
  values: [...rawRules, ...valueRules, ...venueRules, ...entryRules],
  terminals: [terminalCounts],
}

/** The topic of each rule, keyed by rule name. */
export const topics: ReadonlyMap<string, IntegrityCheckTopic> = new Map(
  integrityCheckTopics.flatMap(topic =>
    rulesOf[topic].map(({ name }): [string, IntegrityCheckTopic] => [name, topic]),
  ),
)

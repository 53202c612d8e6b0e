import type { RuleFilter as AnyKeeps } from '../model'

/** The real code follows all these rules. The model can disable each one, and `scenarios.ts` shows what then goes wrong. */
export const rules = {
  // Ownership
  claimAbsent: 'a claim is created only if the seat has no claim',
  ownerCompared: "changing a basket's claims compares the basket's revision",
  ownerWritten: "changing a basket's claims also writes the basket",
  moveDeletesOldBasket: 'taking over a basket deletes the original',
  orderCompared: "an operation on an order compares the order's revision",
  blockCompared: "removing a block compares the block's revision",
  exchangeComparesBasket: 'an exchange compares and deletes the basket that holds its new seats',
  exchangeInOne: 'an exchange releases the old seats and claims the new ones in one transaction',
  groupInOne: 'a group booking is committed in one transaction',

  // Leases
  basketKeepsLease: 'a basket keeps the lease it was created with',
  saleOffLease: 'a sale detaches its claims from the lease',
  supervisorKeepsLease: 'a basket keeps its lease when a supervisor changes it',
  moveOnNewLease: 'taking over a basket attaches it to a new lease',
  basketIdOnce: 'a basket id is never reused',
  doubtfulLeaseDropped: 'a lease is not used for new baskets after a request on it times out',
  letGoEndsLease: 'a basket on such a lease is reported as released only after the lease is revoked',

  // Lost responses
  orderAbsent: 'an order is created only if its key does not exist',
  tombstone: 'a timed-out sale is reported as failed only after a tombstone is written',
  resendClearsNothing: 'a failed retry is not taken as proof that the original request failed',
  deadByOwnCompare: 'a changed basket does not rule out an earlier attempt that did not compare the basket',
  fence: 'a timed-out operation is reported as failed only after a fence is written',
  doneById: 'an operation is reported as successful only if the order contains its id',
  operationOnce: 'an operation is not repeated if the order already contains its id',
  oneIdForASale: 'every attempt at a sale uses the same order id',
  tellsTheOrder: 'the reported seats come from the stored order, not from the request',
  ledgerCompared: "a sale compares the revision of the terminal's sequences",

  // Crashes
  journalFirst: 'an id is written to the journal before the first request is sent',
  recoverySettles: 'recovery writes tombstones and fences instead of relying on reads',

  // Card payments
  payingOffLease: 'a card is charged only after the order is stored as `paying` and detached from the lease',
  payingWaits: "a `paying` order waits for the card reader's final result",
  wordNamesCard: 'a payment result identifies the card it applies to',

  // What is on sale
  holdComparesType: "a hold compares the ticket type's revision",
  saleComparesType: "a sale without a basket compares the ticket type's revision",
  cancelDeletesBaskets: 'cancelling an event deletes its baskets',
  voucherCompared: "a sale with a voucher compares the voucher's revision",
  voucherInCommit: 'a voucher is redeemed in the same transaction as the sale',
  voucherBackInRefund: 'a voucher is reinstated in the same transaction as the refund',
  releaseOnAllClocks: "a timed release waits until every terminal's clock has passed the deadline",
} as const

export type SellingRuleName = keyof typeof rules

export type SellingRuleFilter = AnyKeeps<SellingRuleName>

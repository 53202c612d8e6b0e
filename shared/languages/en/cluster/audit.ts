/** The description of each audit rule, by rule name. */
export const rule = {
  'order-charges':
    'Fees must be charged at their set rate on every ticket that is not free. Tax must match its rate, applied to fees and to ticket prices after discounts. Discounts must not exceed the price of the tickets they apply to.',
  'voucher-uses':
    "A voucher's usage count must match the number of orders that use it and must not exceed its limit.",
  'gift-balance': "A gift card's balance must equal its issued value minus the payments made with it.",
  'gift-sold':
    'A gift card must be issued for its sale price as long as it is part of a paid order. Otherwise its issued value must be zero.',
  'z-hash': "A Z report's hash must match its contents, excluding its note, labels and approval.",
  'z-chain':
    'Each Z report must include the hash of the previous one, and its own hash must be in the audit trail. The venue must store the hash of the latest report.',
  'movement-record':
    'Every manual cash movement must have exactly one matching audit record, and vice versa.',
  'tray-in-till':
    "A till's ledger must refer to a shift if, and only if, that shift is open and its drawer is in that till.",
  'z-figures': "Every figure in a Z report must equal the sum of the shift's postings and cash movements.",
  'picture-references': 'The logo and every picture of a production must be stored.',
  'house-references':
    'Areas and ticket types must belong to existing events. A seated area must refer to the correct version of its section, and a ticket type can only refer to an area of its own event.',
  'plan-references':
    'An event must use a published version of a seating plan, and all sections of that version must be stored.',
  'import-gone': 'An import that has been undone must leave no ledger, orders or audit records behind.',
  'basket-lease': 'A basket and its holds must be attached to the same lease.',
  'lease-over': 'Keys must not be attached to an expired lease.',
  'outbox-index':
    'Each email must have exactly one outbox key until it is deleted, and the outbox must contain no other keys.',
  'order-total':
    "An order's total must equal its lines minus discounts, plus fees and merchandise. The tax included must not exceed the total.",
  'order-entries':
    "An order's entries must add up to its payments and refunds, and no payment may be refunded more than it paid.",
  'order-paid':
    'Payments for a sold order, less refunds from exchanges and deposits, must equal its total. Payments for an unpaid order must not exceed its total, and a released order must be refunded in full. Refunds must never exceed payments.',
  'cash-tendered': 'The cash tendered must be at least the amount of the payment.',
  'card-waits':
    'An order awaiting payment must have a pending card payment. A reserved or released order must not have one, because its seats may no longer be available.',
  'stripe-payment': 'A Stripe payment must be recorded only once, on one order.',
  'stripe-refunds':
    'The refunds that have been paid or are due to a Stripe payment must not exceed its amount.',
  'queued-refund': 'A refund that is waiting for Stripe must match a refund that its order records as paid.',
  'one-currency': 'A basket or order must use the same currency as all of its events.',
  'order-number': "An order number must consist of the till's ID followed by at least six digits.",
  'invoice-number':
    'An invoice number must consist of the ID of the till that created the order, `I` and at least six digits.',
  'reservation-end': 'A reservation must have either an expiry time or an invoice, but not both.',
  'receipt-given':
    'Every completed payment or refund must have a receipt number issued by a till. Amounts still due must not have one.',
  'order-numbers':
    "A till's order numbers must run from 1 to the last number in its ledger, with no duplicates or unrecorded gaps.",
  'receipt-numbers':
    "A till's receipt numbers must run from 1 to the last number in its ledger, with no duplicates or unrecorded gaps.",
  'invoice-numbers':
    "A till's invoice numbers must run from 1 to the last number in its ledger, with no duplicates or unrecorded gaps.",
  'claim-owner':
    'Unless it is a block, every claim must belong to an existing basket or order that contains the seat.',
  'owner-claim': 'Every seat in a basket or order must have a claim.',
  'one-owner': 'A seat can be held only once, and only by the owner named in its claim.',
  'claim-agrees':
    'A claim must have the same state, ticket type and price type as the matching line in its basket or order.',
  'lent-place': 'A seat sold from a hold must belong to an existing event.',
  'lost-place': 'A seat can be blocked for a lost sale only while that sale is unresolved.',
  'offer-order': 'Every waiting-list offer must refer to an existing order.',
  'email-address':
    'Each entry in the email index must point to the user with that address (in lower case). Customers created at the counter with an email address must have an index entry.',
  'pin-trail': 'The audit trail must record who set each PIN, and the last attempt before a PIN was locked.',
  'customer-links':
    'Links between household members, and between a duplicate and the customer it was merged into, must go both ways.',
  erasure:
    'An erased customer must have no personal data left. An address can be retained only for an invoice.',
  'paper-order':
    'Every envelope and every manual ticket that has been entered must belong to an existing order.',
  'scan-once': 'Each door scan must be recorded only once.',
  'pickup-order': 'Every order that a kiosk passes to the counter must exist.',
  'claim-place':
    "A claim's slot must exist in its area, either as a seat in the section or as a number below the area's capacity.",
  'claim-ticket-type':
    "A claim's ticket type must belong to its event and cover its slot, or have covered it before a move. The ticket type must also offer the claim's price type, or have offered it in the past.",
  capacity: 'The number of claims in an area must not exceed its capacity.',
  'one-spot':
    'A wheelchair space and a seat that it replaces must never be held, reserved or sold at the same time.',
  'kept-seat':
    'A seat can be set aside for a customer only while their performance is being moved to another seating plan.',
  'posting-balance':
    "A posting's amount must equal its tickets, merchandise, fees and rounding, plus any money held for the customer.",
  'running-total':
    "A posting's running total must equal the till's previous running total plus the posting's own turnover.",
  'posting-stint':
    "A posting that refers to a shift must be among the audit records covered by that shift's report.",
  'order-postings':
    "An order's postings must add up to its revenue and to its payments for each payment method, unless an older release or a restore was involved.",
  'purchase-index':
    'An order with a customer must have exactly one matching purchase entry for each of its events, and no other entries may exist.',
  'number-record':
    'Every number must be traceable to its order through the first audit record that contains it. The last numbers must match the ledger.',
  'order-steps':
    "Every step in an order's history must have an audit record, and every such record must match a step in that history.",
  'price-by-hand':
    'Every price override must have a reason, and an audit record showing the reason and the approver.',
  'settlement-seal':
    "A settlement's hash must match its contents and appear in the audit trail. No settlement may be missing.",
  'settlement-order':
    'Settlements and their supplements must be numbered with no unrecorded gaps, and no event may appear in two settlements.',
  'settlement-sums':
    "A settlement's totals must follow from its events, terms and costs. If it was paid in cash, the safe movement must equal the amount due.",
  'month-seal': 'A closed month must stay closed, and its journal entries must not change.',
  'signature-paper': 'A signature must refer to the audit record and hash of its receipt or Z report.',
  'signature-value':
    "A simulated signature must be the checksum of the simulator's name, its counter, the time and the hash.",
  'signature-counters':
    "A till's signature counters must run from 1 to the device's last counter, with no gaps or duplicates.",
  'terminal-counts':
    'The seat counts that a till shows for an area must match the cluster at the same revision.',
  'audit-chain':
    "A till's audit records must be numbered from 1 with no gaps, and each record's hash must cover its contents and the previous record.",
  'audit-numbers':
    'Each audit record must contain the last numbers that its till issued. Each number must equal the one in the previous record or be one higher, unless the record notes a gap after a restore.',
  'audit-ledger': "A till's chain of audit records must end with the number and hash stored in its ledger.",
  'sale-audit': 'A sold order must have exactly one audit record of the sale, with the same till and total.',
  'unknown-key': 'Every key must be of a type written by this release or a later one.',
  'unreadable-value': 'Every value must be valid JSON in the format expected for its key.',
  'key-form': 'Every key must be in its canonical form. Otherwise one seat could have two owners.',
  'key-and-value': 'The IDs in a value must match the IDs in its key.',
  'permanent-on-lease':
    'Only baskets, holds, presence keys, integrity checks, tasks, API calls and API sessions may be attached to a lease, so that sales never expire.',
  'without-lease':
    'All baskets, holds, presence keys, integrity checks, tasks, API calls and API sessions must be attached to a lease, so that a failed till cannot hold seats indefinitely.',
  'shift-numbers':
    "The venue's shift numbers must run from 1 to the last one issued, with no duplicates or unrecorded gaps.",
  'movement-numbers':
    "The venue's cash movement numbers must run from 1 to the last one issued, with no duplicates or unrecorded gaps.",
  'z-numbers':
    "The venue's Z report numbers must run from 1 to the last one issued, with no duplicates or unrecorded gaps.",
}

/** What is wrong with a key. Amounts are in minor units, as they are stored. */
export const finding = {
  feeWrong: (name: string, amount: number, tickets: number, each: number) =>
    `${name} is ${amount} for ${tickets} tickets at ${each}`,
  discountTooHigh: (name: string, amount: number, cost: string) =>
    `${name} takes ${amount} off tickets that cost ${cost}`,
  taxWrong: (name: string, amount: number, due: string) =>
    `${name} is ${amount}, but should be ${due} at its rate`,
  notThere: 'does not exist',
  usesWrong: (uses: number, atMost: number, orders: number) =>
    `records ${uses} uses (limit ${atMost}), and ${orders} orders use it`,
  balanceWrong: (balance: number, issued: number, paid: number) =>
    `has a balance of ${balance}, but was issued for ${issued} and ${paid} has been spent`,
  giftIssuedWrong: (price: number, issued: number, order: string) =>
    `was sold for ${price} and issued for ${issued} (issued by: ${order})`,
  noOrder: 'no order',
  giftUnpaid: (issued: number) => `was issued for ${issued} without payment`,
  hashWrong: 'its hash does not match its contents',
  zUnsealed: 'does not include the hash of the previous Z report',
  hashUnrecorded: 'its hash is not in the audit trail',
  otherHashThanZ: (z: number) => `its hash does not match Z report ${z}`,
  noMovement: (number: string, text: string) => `there is no cash movement ${number} matching ${text}`,
  unrecorded: 'has no matching audit record',
  shiftNotInLedger: (shift: string, till: string) =>
    `${shift} is in till ${till}, but is missing from that till's ledger`,
  shiftNotOpen: (shift: string, till: string) => `${shift} is in till ${till}, but is not open`,
  namesClosedShift: (shift: string) => `refers to ${shift}, which is not open at that till`,
  reportLeaves: (rest: string) => `the report differs from the postings and cash movements by ${rest}`,
  noEvent: (eventId: string) => `there is no event ${eventId}`,
  versionWrong: (named: number, stored: string) => `refers to version ${named} (stored version: ${stored})`,
  none: 'none',
  noArea: (areaId: string) => `there is no area ${areaId}`,
  planIsDraft: (key: string) => `${key} is a draft`,
  planMissing: (key: string) => `${key} does not exist`,
  noSection: (sectionId: string) => `there is no section ${sectionId}`,
  ledgerLeft: 'its ledger still exists',
  otherLease: (lease: string, ofBasket: string) =>
    `is attached to lease ${lease}, but its basket is attached to ${ofBasket}`,
  leaseOver: (lease: string) => `lease ${lease} has expired, but these keys still exist`,
  notInOutbox: 'is not in the outbox',
  noMail: 'has no matching email',
  totalWrong: (total: number, ofLines: number) => `its total is ${total}, but its lines add up to ${ofLines}`,
  taxTooHigh: (tax: number, total: number) => `its tax of ${tax} exceeds its total of ${total}`,
  returnedTooMuch: (returned: number, taken: number) =>
    `${returned} was refunded, but only ${taken} was paid`,
  takenWrong: (taken: number, total: number) => `${taken} was paid, but the total is ${total}`,
  takenTooMuch: (taken: number, due: number) => `${taken} was paid, but only ${due} is due`,
  unknownState: 'has a status that this release does not recognise; check it with the release that wrote it',
  moneyKept: (status: string, kept: number) => `is ${status}, but ${kept} has not been refunded`,
  tenderedTooLittle: (tendered: number, amount: number) =>
    `only ${tendered} was tendered for a payment of ${amount}`,
  waitsForNoCard: 'is awaiting payment, but has no pending card payment',
  mayBeCharged: (status: string, amount: number) => `is ${status}, but ${amount} may still be charged for it`,
  intentUsedOften: (intentId: string, times: number) =>
    `the Stripe payment ${intentId} is recorded ${times} times`,
  refundUnrecorded: (amount: number, intentId: string) =>
    `the order does not record this refund of ${amount} to ${intentId} as paid`,
  otherCurrency: (currency: string, eventId: string, ofEvent: string) =>
    `is in ${currency}, but event ${eventId} is in ${ofEvent}`,
  orderNumberWrong: (number: string, till: string) =>
    `"${number}" is not a valid order number for till ${till}`,
  invoiceNumberWrong: (number: string, till: string) =>
    `"${number}" is not a valid invoice number for till ${till}`,
  invoiceEnds: (end: string, invoice: string) => `expires at ${end}, although it is on invoice ${invoice}`,
  noEnd: 'is reserved, but has neither an expiry time nor an invoice',
  receiptWrong: (amount: number, receipt: string) =>
    `the amount of ${amount} has an invalid receipt number, "${receipt}"`,
  dueHasReceipt: (amount: number, receipt: string) =>
    `${amount} is still due, but already has receipt "${receipt}"`,
  numberMissing: (series: string, numbers: string, last: number) =>
    `missing ${series} numbers: ${numbers} (the last one issued is ${last})`,
  range: (from: number, to: number) => `${from} to ${to}`,
  numberTwice: (series: string, number: number) => `${series} number ${number} is used twice`,
  numbersBeyond: (series: string, reached: number, last: number) =>
    `${series} numbers up to ${reached} are in use, but the last one recorded is ${last}`,
  ownerGivenUp: (owner: string) => `its owner ${owner} has been released`,
  ownerMissing: (owner: string) => `its owner ${owner} does not exist`,
  ownerLacksPlace: (owner: string) => `its owner ${owner} does not contain this seat`,
  noClaim: (key: string) => `${key} is missing, so this seat could be sold again`,
  keptTwice: (key: string) => `contains ${key} twice`,
  isBlock: (key: string) => `${key} is a block`,
  otherOwner: (key: string, owner: string) => `${key} is owned by ${owner}`,
  ownerDiffers: (actual: string, ofOwner: string) => `has "${actual}", but its owner has "${ofOwner}"`,
  keptForNobody: (sale: string) => `is blocked for ${sale}, which is not awaiting a decision`,
  otherAddress: (username: string) => `${username} has a different email address`,
  addressNotKept: 'its email address has no matching index entry',
  pinSetByNobody: 'there is no record of who set its PIN',
  tooManyPins: (tries: number) => `${tries} incorrect PIN attempts were allowed`,
  lockUnrecorded: 'its PIN is locked, but the last attempt was not recorded',
  oneSided: 'only one of the two links to the other',
  halfErased: 'has been erased, but still contains personal data',
  noInvoice: 'there is no such invoice',
  scanTwice: 'contains a duplicate scan',
  noSuchOrder: 'there is no such order',
  noAreaInEvent: (areaId: string, eventId: string) => `there is no area ${areaId} in event ${eventId}`,
  beyondCapacity: (area: string, capacity: number) =>
    `the slot is outside ${area}, which has a capacity of ${capacity}`,
  noSeat: (section: string, slot: number) => `${section} has no seat ${slot}`,
  noKey: (key: string) => `${key} does not exist`,
  placeNotOffered: (type: string) => `${type} does not cover this seat`,
  noPrice: (type: string, priceType: string) => `${type} has no price for ${priceType}`,
  overCapacity: (claims: number, capacity: number) => `has ${claims} claims, but a capacity of ${capacity}`,
  sameSpot: (key: string) => `occupies the same space as ${key}`,
  keptWithoutMove: 'is set aside for a customer, but no move is in progress',
  accountWrong: (account: string, actual: number, due: number) =>
    `its entries leave ${actual} in the account “${account}”, but should leave ${due}`,
  postingUnbalanced: (money: number, due: number) => `its payments total ${money}, but should total ${due}`,
  runningTotalWrong: (actual: number, due: number) => `its running total is ${actual}, but should be ${due}`,
  notedTimes: (shift: number, times: number) =>
    `is included in shift ${shift} ${times} times instead of once`,
  orderLeaves: (rest: string) => `the order differs from its postings by ${rest}`,
  orderDiffers: (actual: string, ofOrder: string) => `has "${actual}", but its order has "${ofOrder}"`,
  noOrderOfBuyer: 'this customer has no such order for this event',
  numberUnrecorded: (number: string) => `there is no audit record for ${number}`,
  foundElsewhere: (number: string, subject: string) => `the audit record for ${number} refers to ${subject}`,
  lastNumbersDiffer: (inLedger: string, inRecord: string) =>
    `the last numbers are ${inLedger} in the ledger, but ${inRecord} in the last audit record`,
  stepUnrecorded: (record: string, action: string) => `${record} does not record the step "${action}"`,
  noStep: (action: string, subject: string) => `${subject} has no step "${action}"`,
  priceWithoutReason: 'a price was changed without a reason',
  priceUnrecorded: (approver: string) => `there is no audit record of the price approved by ${approver}`,
  noMonth: 'the month that it closed has been reopened',
  noSettlement: 'its settlement is missing',
  gapBefore: 'the previous number is missing',
  settledTwice: 'includes an event that is already in another settlement',
  sumsWrong: 'its totals do not add up',
  safeDiffers: 'the safe movement does not match the amount due',
  countDiffers: (shown: number, state: string, stored: number) => `${shown} ${state} shown, ${stored} stored`,
  comesAfter: (number: number) => `comes after number ${number}`,
  recordUnsealed: 'does not include the hash of the previous record',
  numbersUnsaid: 'does not list the numbers that were issued',
  numberComesAfter: (series: string, number: number, before: number) =>
    `${series} number ${number} comes after ${before}`,
  noLedger: (till: string) => `till ${till} has audit records but no ledger`,
  endDiffers: (actual: number, ofLedger: number) => `ends at ${actual}, but the ledger ends at ${ofLedger}`,
  otherHashThanRecord: (number: number) => `the ledger's hash does not match record ${number}`,
  saleUnrecorded: 'there is no audit record of its sale',
  saleRecordedOften: (records: number) => `there are ${records} audit records of its sale`,
  saleDiffers: (soldBy: string, soldFor: number, auditedBy: string, total: string) =>
    `was sold by ${soldBy} for ${soldFor}, but the audit record shows ${auditedBy} and ${total}`,
  noSale: (subject: string) => `records a sale for ${subject}, but there is no such sale`,
  unknownKind: 'is not a known type of key',
  digitsWrong: (text: string, digits: number) => `"${text}" is not a ${digits}-digit number`,
  otherForm: (key: string) => `should be written as ${key}`,
  fieldIs: (field: string, value: string) => `${field} is ${value}`,
  onLease: (lease: string) => `is attached to lease ${lease}`,
  onNoLease: 'is not attached to a lease',
  countsDiffer: (till: string, ...each: string[]) => `${till}: ${each.join('; ')}`,
}

/** Names of the number sequences and seat states that appear in findings. */
export const term = {
  order: 'order',
  receipt: 'receipt',
  invoice: 'invoice',
  shift: 'shift',
  movement: 'movement',
  Z: 'Z',
  signature: 'signature',
  held: 'held',
  reserved: 'reserved',
  sold: 'sold',
  blocked: 'blocked',
}

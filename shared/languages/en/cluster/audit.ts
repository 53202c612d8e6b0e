/** What each rule of the audit demands, by its name. */
export const rule = {
  'order-charges':
    'A fee is its share of each ticket that costs anything; a tax is what its rate makes of each ticket after discounts and of each fee; discounts take no more off the tickets they are for than those cost.',
  'voucher-uses': "A voucher's uses are the orders that use it, and no more than it may have.",
  'gift-balance': "A gift's balance is what it was issued with less what orders were paid with it.",
  'gift-sold':
    'A gift card that an order sells is issued with its price while the order is paid and has it, else with nothing.',
  'z-hash': "A Z report's hash seals all that it says, but for its note, its labels and its approval.",
  'z-chain':
    "Each Z report seals the one before it, and its hash is in the audit trail; the house keeps the last one's.",
  'movement-record':
    'A movement that somebody made has one audit record that says the same, and such a record has its movement.',
  'tray-in-till':
    "A terminal's ledger names a shift exactly while that shift is open, with its tray in that terminal.",
  'z-figures': "Every figure of a Z report is the sum of its shift's postings and movements.",
  'house-references':
    'Areas and ticket types are of events that there are; a seated area is of a section in the version it names, a ticket type for an area names one of its event.',
  'plan-references':
    "An event's plan is a version that was published, and the sections of such a version are stored.",
  'import-gone': 'An import that was taken back has left no ledger, and so no order and no audit record.',
  'basket-lease': 'A basket and its holds hang on the same lease.',
  'lease-over': 'A lease that keys hang on is alive.',
  'outbox-index':
    'An e-mail has its one key in the outbox until it is forgotten, and the outbox has no other keys.',
  'order-total':
    "An order's total is its lines less discounts plus fees and goods; the tax in it is no more than that.",
  'order-paid':
    'What was taken for a sold order, less what went back of exchanges and deposits, is its total; for one not paid yet it is no more; of one that was let go nothing is kept; and no more is returned than was taken.',
  'cash-tendered': 'What was handed over in cash is no less than what it paid.',
  'card-waits':
    'An order that is being paid waits for a card; one that is reserved, or was let go, waits for none: its places may be gone.',
  'one-currency': 'A basket or an order is in the currency of every event in it.',
  'order-number': "An order's number is its terminal's id and at least six digits.",
  'invoice-number':
    "An invoice's number is the id of the terminal that made its order, `I`, and at least six digits.",
  'reservation-end': 'What is on an invoice has no end of its own; what is reserved without one has.',
  'receipt-given':
    'Money that was taken or returned has a receipt, with the number of a terminal; what is still due has none.',
  'order-numbers':
    "A terminal's order numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.",
  'receipt-numbers':
    "A terminal's receipt numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.",
  'invoice-numbers':
    "A terminal's invoice numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.",
  'claim-owner': 'Every claim but a block names a basket or an order that is there and keeps its place.',
  'owner-claim': 'Every place that a basket or an order keeps has a claim.',
  'one-owner': 'A place is kept once, and only by the owner that its claim names.',
  'claim-agrees': "A claim has the state, ticket type and price type that its owner's line has.",
  'lent-place': 'A place that was sold from a hold belongs to an event that exists.',
  'lost-place': 'A place that is kept for a lost sale names one that nobody has decided about.',
  'offer-order': 'What a waiting list has offered is an order that exists.',
  'email-address':
    'An address in small letters names the user who has it; a customer whom a counter made with one has its key.',
  'pin-trail':
    'A PIN was set by somebody whom an audit record names; one that is locked has its last try recorded.',
  'customer-links':
    'The members of a household name each other, and so do a double and the customer it was merged into.',
  erasure: 'An erased customer has no personal data, and an address that is kept belongs to an invoice.',
  'paper-order': 'Each envelope, and each blank ticket that was typed in, belongs to an order that exists.',
  'scan-once': 'Each scan at a door is recorded once.',
  'pickup-order': 'What a window has left to the counter is an order that exists.',
  'claim-place': "A claim's slot is one of its area: a seat of its section, or a number below its capacity.",
  'claim-ticket-type':
    "A claim's ticket type is one of its event, sells its slot or did before a move, and has its price type or had it once.",
  capacity: 'No area has more claims than its capacity.',
  'one-spot': 'A wheelchair place and a seat that it replaces are never both held, reserved or sold.',
  'kept-seat': 'A seat is kept for a guest only while their performance is being moved to another plan.',
  'posting-balance':
    "A posting's money is its tickets, goods, fees and rounding, plus what is held for the customer.",
  'running-total':
    "A posting's running total is that of its terminal's posting before, plus its own turnover.",
  'posting-stint':
    'A posting that names a shift is among the audit records that this shift has noted for its report.',
  'order-postings':
    "An order's postings add up to its money by each method, and to what it has earned, unless an older release or a restore had a part in it.",
  'purchase-index':
    'An order with a buyer has one purchase for each event in it, which says what the order says; there is no other.',
  'number-record':
    'A number is found: the first audit record that has it tells of its order. The last ones are those of the ledger.',
  'order-steps':
    'A step that an order says was carried out on it has its audit record, and such a record is of a step of its order.',
  'price-by-hand':
    'A price that was changed by hand has a reason, and an audit record with that and who said yes.',
  'settlement-seal':
    "A settlement's hash seals all that it says and is in the audit trail, and no settlement is gone.",
  'settlement-order':
    'Settlements and their supplements are numbered without gaps, but for those a record leaves out, and no event is in two settlements.',
  'settlement-sums':
    "A settlement's sums follow from its events, its terms and its costs, and in cash the safe has moved exactly what is due.",
  'month-seal': 'A closed month stays closed, with the booking lines that it had then.',
  'signature-paper': 'A signature names the audit record and the hash of its receipt or Z report.',
  'signature-value':
    "A signature of the stand-in is the checksum of the stand-in's name, its counter, the time and the hash.",
  'signature-counters':
    "The counters of a terminal's signatures run from 1 to its device's last, each given once.",
  'terminal-counts':
    'What a terminal shows as taken of an area is what the cluster has, at the same revision.',
  'audit-chain':
    "A terminal's audit records are numbered from 1 without gap, and each seals itself and the one before it.",
  'audit-numbers':
    'An audit record has the last numbers that its terminal had given: each is that of the record before, or the next, unless it says that some are left out after a restore.',
  'audit-ledger': "A terminal's chain of audit records ends at the number and the hash in its ledger.",
  'sale-audit': 'A sold order has exactly one audit record of its sale, by its terminal and with its total.',
  'unknown-key': 'Every key is of a kind that this application or a later release writes.',
  'unreadable-value': 'Every value is JSON in the shape of its kind.',
  'key-form': 'A key is written in the one form its kind has: two forms would be two owners of one place.',
  'key-and-value': 'A value names the ids that its key is made of.',
  'permanent-on-lease':
    'Nothing but baskets, holds, presence, proofs, tasks and the API’s calls and sessions hangs on a lease: what was sold never goes by itself.',
  'without-lease':
    'Every basket, hold, presence, proof, task, and call or session of the API hangs on a lease: a till that dies keeps no place for ever.',
  'shift-numbers':
    "The house's shift numbers run from 1 to its last, each given once, but for those a record leaves out.",
  'movement-numbers':
    "The house's movement numbers run from 1 to its last, each given once, but for those a record leaves out.",
  'z-numbers':
    "The house's Z numbers run from 1 to its last, each given once, but for those a record leaves out.",
}

/** What is wrong with a key. Amounts are in minor units, as they are stored. */
export const finding = {
  feeWrong: (name: string, amount: number, tickets: number, each: number) =>
    `${name} is ${amount} for ${tickets} tickets at ${each}`,
  discountTooHigh: (name: string, amount: number, cost: string) =>
    `${name} takes ${amount} off tickets that cost ${cost}`,
  taxWrong: (name: string, amount: number, due: string) => `${name} is ${amount}, and its rate makes ${due}`,
  notThere: 'is not there',
  usesWrong: (uses: number, atMost: number, orders: number) =>
    `says ${uses} uses of at most ${atMost}; ${orders} orders use it`,
  balanceWrong: (balance: number, issued: number, paid: number) =>
    `has ${balance} of ${issued}; ${paid} was paid with it`,
  giftIssuedWrong: (price: number, issued: number, order: string) =>
    `was sold for ${price}, and is issued with ${issued} by ${order}`,
  noOrder: 'no order',
  giftUnpaid: (issued: number) => `is issued with ${issued}, which nobody has paid`,
  hashWrong: 'its hash is not that of what it says',
  zUnsealed: 'does not seal the Z report before it',
  hashUnrecorded: 'no audit record has its hash',
  otherHashThanZ: (z: number) => `has another hash than Z report ${z}`,
  noMovement: (number: string, text: string) => `there is no movement ${number} that says ${text}`,
  unrecorded: 'no audit record says the same',
  shiftNotInLedger: (shift: string, till: string) => `${shift} is in ${till}, whose ledger does not say so`,
  shiftNotOpen: (shift: string, till: string) => `${shift} is in ${till}, and not open`,
  namesClosedShift: (shift: string) => `names ${shift}, which is not open there`,
  reportLeaves: (rest: string) => `the postings and movements, less the report, leave ${rest}`,
  noEvent: (eventId: string) => `there is no event ${eventId}`,
  versionWrong: (named: number, stored: string) => `names version ${named}; there is ${stored}`,
  none: 'none',
  noArea: (areaId: string) => `there is no area ${areaId}`,
  planIsDraft: (key: string) => `${key} is a draft`,
  planMissing: (key: string) => `${key} is not there`,
  noSection: (sectionId: string) => `there is no section ${sectionId}`,
  ledgerLeft: 'its ledger is still there',
  otherLease: (own: string, ofBasket: string) => `lease ${own}, and its basket on ${ofBasket}`,
  leaseOver: (lease: string) => `lease ${lease} is over, and they are still there`,
  notInOutbox: 'is not in the outbox',
  noMail: 'stands for no e-mail',
  totalWrong: (total: number, ofLines: number) => `its total is ${total}, and its lines make ${ofLines}`,
  taxTooHigh: (tax: number, total: number) => `${tax} of tax in a total of ${total}`,
  returnedTooMuch: (returned: number, taken: number) => `${returned} returned of ${taken} taken`,
  takenWrong: (taken: number, total: number) => `${taken} taken for a total of ${total}`,
  takenTooMuch: (taken: number, due: number) => `${taken} taken, and ${due} due`,
  unknownState: 'is in a state that this release does not know: audit it with the release that wrote it',
  moneyKept: (status: string, kept: number) => `${status}, and ${kept} was kept`,
  tenderedTooLittle: (tendered: number, amount: number) => `${tendered} handed over for ${amount}`,
  waitsForNoCard: 'is being paid, and waits for no card',
  mayBeCharged: (status: string, amount: number) => `is ${status}, and ${amount} may be charged for it`,
  otherCurrency: (own: string, eventId: string, ofEvent: string) =>
    `is in ${own}, and event ${eventId} in ${ofEvent}`,
  orderNumberWrong: (number: string, till: string) => `"${number}" is no number of terminal ${till}`,
  invoiceNumberWrong: (number: string, till: string) =>
    `"${number}" is no invoice number of terminal ${till}`,
  invoiceEnds: (end: string, invoice: string) => `ends ${end}, and is on invoice ${invoice}`,
  noEnd: 'is reserved, and has neither an end nor an invoice',
  receiptWrong: (amount: number, receipt: string) => `${amount} has receipt "${receipt}"`,
  dueHasReceipt: (amount: number, receipt: string) => `${amount} is due, and has receipt "${receipt}"`,
  numberMissing: (series: string, numbers: string, last: number) =>
    `nothing has ${series} number ${numbers}, and its last is ${last}`,
  range: (from: number, to: number) => `${from} to ${to}`,
  numberTwice: (series: string, number: number) => `${series} number ${number} twice`,
  numbersBeyond: (series: string, reached: number, last: number) =>
    `${series} numbers up to ${reached} are given, and its last is ${last}`,
  ownerGivenUp: (owner: string) => `its owner ${owner} was given up`,
  ownerMissing: (owner: string) => `its owner ${owner} is not there`,
  ownerLacksPlace: (owner: string) => `its owner ${owner} does not keep this place`,
  noClaim: (key: string) => `there is no ${key}: anybody can buy this place`,
  keptTwice: (key: string) => `keeps ${key} twice`,
  isBlock: (key: string) => `${key} is a block`,
  otherOwner: (key: string, owner: string) => `${key} is owned by ${owner}`,
  ownerDiffers: (own: string, ofOwner: string) => `says "${own}", and its owner "${ofOwner}"`,
  keptForNobody: (sale: string) => `is kept for ${sale}: nobody waits for that`,
  otherAddress: (username: string) => `${username} has another address`,
  addressNotKept: 'its address is not kept for it',
  pinSetByNobody: 'nobody is named who set its PIN',
  tooManyPins: (tries: number) => `${tries} wrong PINs were looked at`,
  lockUnrecorded: 'its PIN is locked, and no record tells of the last try',
  oneSided: 'only one of them names the other',
  halfErased: 'it is erased, and still has personal data',
  noInvoice: 'there is no such invoice',
  scanTwice: 'it has one scan twice',
  noSuchOrder: 'there is no such order',
  noAreaInEvent: (areaId: string, eventId: string) => `there is no area ${areaId} in event ${eventId}`,
  beyondCapacity: (area: string, capacity: number) => `${area} ends before number ${capacity}`,
  noSeat: (section: string, slot: number) => `${section} has no seat ${slot}`,
  noKey: (key: string) => `there is no ${key}`,
  placeNotOffered: (type: string) => `${type} does not sell this place`,
  noPrice: (type: string, priceType: string) => `${type} has no price for ${priceType}`,
  overCapacity: (claims: number, capacity: number) => `${claims} claims, and a capacity of ${capacity}`,
  sameSpot: (key: string) => `stands where ${key} is`,
  keptWithoutMove: 'is kept for a guest, and no move is going on',
  postingUnbalanced: (money: number, due: number) => `${money} changed hands for ${due}`,
  runningTotalWrong: (own: number, due: number) => `its running total is ${own}, and should be ${due}`,
  notedTimes: (shift: number, times: number) => `shift ${shift} has noted it ${times} times`,
  orderLeaves: (rest: string) => `its postings, less the order, leave ${rest}`,
  orderDiffers: (own: string, ofOrder: string) => `says "${own}", and its order "${ofOrder}"`,
  noOrderOfBuyer: 'there is no such order of this buyer for this event',
  numberUnrecorded: (number: string) => `no audit record gave ${number}`,
  foundElsewhere: (number: string, subject: string) => `${number} is found by a record of ${subject}`,
  lastNumbersDiffer: (inLedger: string, inRecord: string) =>
    `the ledger's last numbers are ${inLedger}, and those of its last record ${inRecord}`,
  stepUnrecorded: (record: string, action: string) => `${record} does not tell of its step "${action}"`,
  noStep: (action: string, subject: string) => `"${action}" is no step of ${subject}`,
  priceWithoutReason: 'a price was changed without a reason',
  priceUnrecorded: (approver: string) => `no record tells of a price that ${approver} agreed to`,
  noMonth: 'the month that it closed is open again',
  noSettlement: 'its settlement is not there',
  gapBefore: 'the number before it is missing',
  settledTwice: 'has an event of another settlement',
  sumsWrong: 'its sums do not add up',
  safeDiffers: 'the safe has moved another sum',
  countDiffers: (shown: number, state: string, stored: number) => `${shown} ${state} shown, ${stored} stored`,
  comesAfter: (number: number) => `comes after number ${number}`,
  recordUnsealed: 'does not seal the record before it',
  numbersUnsaid: 'does not say which numbers were given',
  numberComesAfter: (series: string, number: number, before: number) =>
    `${series} number ${number} comes after ${before}`,
  noLedger: (till: string) => `terminal ${till} has audit records and no ledger`,
  endDiffers: (own: number, ofLedger: number) => `ends at ${own}, and the ledger at ${ofLedger}`,
  otherHashThanRecord: (number: number) => `the ledger has another hash than record ${number}`,
  saleUnrecorded: 'no audit record tells of its sale',
  saleRecordedOften: (records: number) => `${records} audit records of its sale`,
  saleDiffers: (soldBy: string, soldFor: number, auditedBy: string, total: string) =>
    `sold by ${soldBy} for ${soldFor}; audited by ${auditedBy} with ${total}`,
  noSale: (subject: string) => `tells of a sale of ${subject}: there is none`,
  unknownKind: 'is of no kind that there is',
  digitsWrong: (text: string, digits: number) => `"${text}" is not a number of ${digits} digits`,
  otherForm: (key: string) => `would be written as ${key}`,
  fieldIs: (field: string, value: string) => `${field} is ${value}`,
  onLease: (lease: string) => `hangs on lease ${lease}`,
  onNoLease: 'hangs on no lease',
  countsDiffer: (till: string, ...each: string[]) => `${till}: ${each.join('; ')}`,
}

/** The series of numbers and the states of places that findings name. */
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

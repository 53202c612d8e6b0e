import { counted } from '../format'

/** Text for the basket tools. */
export const basketText = {
  tools: 'Basket tools',
  extend: 'Extend',

  voucher: 'Discount',
  notEntered: 'This has not been applied yet. Press Enter to apply it or Esc to discard it.',
  seasonTickets: (n: number) => counted(n, 'season ticket'),
  voucherCode: 'Voucher or discount code',
  voucherHint: 'Scan it, or type it and press Enter',
  apply: 'Apply',
  removeVoucher: (code: string) => `Remove ${code}`,
  noSuchVoucher: (code: string) => `There is no voucher “${code}”. Check the code.`,

  onCard: (name: string) => `Season card: ${name}`,
  goods: {
    title: 'Merchandise or gift card',
    count: (n: number) => counted(n, 'item', 'items'),
    each: (price: string) => `${price} each`,
    gift: 'Gift card',
    sellGift: 'Sell a gift card',
    donation: 'Donation',
    lastChange: 'This is the change from the last sale.',
    noChange: (cash: string) => `${cash} leaves no change. Enter a donation amount or press Esc.`,
    donationHint: 'There is no tax or fee on donations.',
    noDonation: 'Enter an amount above zero, such as 25 or 12.50.',
    largeDonation: (amount: string) => `Is the donation really ${amount}?`,
    changeKept: (cash: string) => `The change from ${cash}`,
    changeStale: (cash: string) => `This no longer matches the change from ${cash}`,
    keepChange: 'Keep the change',
    noAmount: 'Enter an amount.',
    printedCode: 'Pre-printed code',
    printedCodeHint: 'Leave blank to print one',
    wrongCode: 'Use only letters, digits and dashes.',
    add: 'Add',
    tooMany: (pieces: number, gifts: number) => ({
      what: `A sale can include up to ${pieces} items, of which ${gifts} can be gift cards.`,
      next: 'Sell the rest separately.',
    }),
    otherCurrency: {
      what: 'The merchandise and gift cards were removed because the tickets are in a different currency.',
      next: 'Sell them separately.',
    },
    notRaised:
      'Merchandise, gift cards and deposits are not enabled yet. Once all tills are updated, an admin can enable them under Manage → Merchandise.',
  },

  price: {
    tool: 'Price',
    title: 'Override price',
    of: (seat: string) => `New price for ${seat}`,
    ofAllSeasons:
      'The new price applies to each season ticket and each single ticket. Press Shift+↓ to select just one.',
    ofAll: 'New price for each ticket',
    each: 'Each',
    reason: 'Reason',
    noAmount: 'Enter an amount or 0',
    noReason: 'Enter a reason. It is saved with the order.',
    comp: 'Issue comp',
    set: 'Set price',
    listed: 'List price',
    why: (reason: string) => `Comp · ${reason}`,
    whyReduced: (listed: string, reason: string) => `List price ${listed} · ${reason}`,
  },

  cashCorrection: {
    open: 'Correct cash',
    title: 'Actual cash received',
    change: 'Change due',
    correct: 'Correct',
  },

  yes: {
    title: 'Supervisor approval needed',
    comps: 'This sale includes complimentary tickets.',
    money: 'This involves a refund, complimentary tickets or used tickets.',
    approve: 'Approve',
  },

  putAside: 'Park',
  forWhom: 'Customer name',
  forWhomMissing: 'Enter a name for the basket.',
  nameTooLong: (most: number) => `Use up to ${most} characters.`,

  recallTitle: 'Parked baskets',
  lessVoucher: 'before discount',
  ofDeadTill:
    'Only tickets can be recovered from a failed till’s basket. Add the customer, merchandise and vouchers again.',
  recallNone: 'There are no parked baskets.',
  recallOne: (name: string) => `Recall the basket for ${name}`,
  at: (terminalId: string, until: string) => `${terminalId} · until ${until}`,
  waiting: (n: number) => counted(n, 'parked basket', 'parked baskets'),
  cancel: 'Cancel',
  close: 'Close',
}

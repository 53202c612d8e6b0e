import { counted } from '../format'

/** The strings of the basket's tools. */
export const basketText = {
  tools: 'Basket tools',
  extend: 'Extend',

  voucher: 'Discount',
  notEntered: 'This is not entered yet. Enter takes it, and Esc drops it.',
  seasonTickets: (n: number) => counted(n, 'season ticket'),
  voucherCode: 'Voucher or discount code',
  voucherHint: 'Scan it, or type it and press Enter',
  apply: 'Apply',
  removeVoucher: (code: string) => `Remove ${code}`,
  noSuchVoucher: (code: string) => `There is no voucher “${code}”. Check the code.`,

  onCard: (name: string) => `Season card: ${name}`,
  goods: {
    title: 'Article or gift card',
    count: (n: number) => counted(n, 'article', 'articles'),
    each: (price: string) => `${price} each`,
    gift: 'Gift card',
    donation: 'Donation',
    noChange: (cash: string) => `${cash} leaves no change. Type the donation, or press Esc.`,
    donationHint: 'It bears no tax and no fee.',
    noDonation: 'Type a sum above zero, such as 25 or 12.50.',
    largeDonation: (amount: string) => `Is the donation really ${amount}?`,
    changeKept: (cash: string) => `The change from ${cash}`,
    changeStale: (cash: string) => `No longer the change from ${cash}`,
    keepChange: 'Keep the change',
    noAmount: 'Type a sum.',
    printedCode: 'Pre-printed code',
    printedCodeHint: 'Empty: the till prints one',
    wrongCode: 'Only letters, digits and dashes.',
    add: 'Add',
    tooMany: (pieces: number, gifts: number) => ({
      what: `One sale takes ${pieces} articles, ${gifts} of them gift cards.`,
      next: 'Sell the rest separately.',
    }),
    otherCurrency: {
      what: 'The articles and gift cards were taken out: the tickets have another currency.',
      next: 'Sell them separately.',
    },
    notRaised:
      'Articles, gift cards and deposits are not switched on yet. When all tills are updated, an admin does that under Manage → Merchandise.',
  },

  price: {
    tool: 'Price',
    title: 'Another price',
    of: (seat: string) => `Another price for ${seat}`,
    ofAllSeasons:
      'Another price for each whole season ticket, and for each single ticket. Shift+↓ chooses one.',
    ofAll: 'Another price for each ticket',
    each: 'Each',
    reason: 'Reason',
    noAmount: 'An amount, or 0',
    noReason: 'Say why: the reason is kept with the order.',
    comp: 'Give free',
    set: 'Set price',
    listed: 'Listed price',
    why: (reason: string) => `Comp · ${reason}`,
    whyReduced: (listed: string, reason: string) => `Listed ${listed} · ${reason}`,
  },

  cashCorrection: {
    open: 'Correct cash',
    title: 'Cash really received',
    change: 'Change due',
    correct: 'Correct',
  },

  yes: {
    title: 'A supervisor must approve this',
    comps: 'Tickets are given away for free.',
    money: 'Money goes back to the customer, or tickets are given away.',
    approve: 'Approve',
  },

  putAside: 'Put aside',
  forWhom: 'For whom?',
  forWhomMissing: 'Say who will come back for it.',
  nameTooLong: (most: number) => `At most ${most} characters.`,

  recallTitle: 'Put aside',
  lessVoucher: 'less its voucher',
  ofDeadTill:
    'The basket of a till that has failed has only its tickets. Enter its customer, articles and vouchers again.',
  recallNone: 'Nothing is put aside.',
  recallOne: (name: string) => `Recall the basket of ${name}`,
  at: (terminalId: string, until: string) => `${terminalId} · until ${until}`,
  waiting: (n: number) => counted(n, 'basket is put aside', 'baskets are put aside'),
  cancel: 'Cancel',
  close: 'Close',
}

import { count, counted, tickets } from './format'

/** What guests read in an e-mail after its news. */
export const guestMailText = {
  collectCode: 'Show this code to collect your tickets:',
  ofOrder: (number: string, says: string) => `Order ${number}: ${says}`,
  nothingPaid: (number: string) =>
    `Order ${number}: you have paid nothing for these tickets, and owe nothing for them.`,
  depositStays: (number: string, amount: string) =>
    `Order ${number}: you owe nothing for these tickets. Your deposit of ${amount} counts for the others.`,
  unsettled: (number: string) =>
    `Order ${number}: whatever you have paid for these tickets is due back to you. Please ask the box office.`,
  ways: {
    cash: (amount: string) => `${amount} was paid out in cash.`,
    card: (amount: string) => `${amount} goes back to your card. Your bank may take a few days to show it.`,
    transfer: (amount: string) => `${amount} goes back to your bank account. That may take a few days.`,
    gift: (amount: string) => `${amount} was put on your gift card.`,
  },
  newGift: (amount: string) =>
    `${amount} was put on a new gift card. If you do not have it yet, fetch it at the box office with your order number.`,
  refundedTickets: 'These tickets were given back:',
  reservationMoved: (number: string) => `Reservation ${number} is now for the new start.`,
  toPay: (number: string, amount: string) => `${amount} is still to pay for reservation ${number}.`,
  runsOut: (when: string) => `The reservation runs out on ${when}, unless you collect the tickets by then.`,
  renewalRunsOut: (when: string) => `Your seats are kept until ${when}. Please pay by then.`,
  offerRunsOut: (when: string) =>
    `The reservation runs out on ${when}, unless you pay by then, or tell us that you are coming.`,
  askAgency: (agency: string) =>
    `If you cannot come, tell the box office. ${agency}, where you bought the tickets, then refunds them.`,
  byAgency: (amount: string, agency: string) =>
    `${amount} is refunded by ${agency}, where you bought the tickets.`,
  donated: (amount: string) => `Thank you for leaving ${amount} to the house as a donation.`,
  thanksForDonation: (amount: string) => `Thank you very much for your donation of ${amount}.`,
  wasDonation: 'This money is your donation.',
  donationBack: (amount: string) => `That includes your donation of ${amount}.`,
  otherDate: (amount: string) => `${amount} was credited for your other date.`,
  returned: (kept: number) =>
    `The refunded tickets are no longer valid.${kept > 0 ? ` You still have ${tickets(kept)} in this order.` : ''}`,
  othersStay: (number: string, n: number) => `Order ${number} keeps ${tickets(n)} for what is not cancelled.`,
  seasonStays: (name: string) => `Your season ticket ${name} stays valid for its other dates.`,
  invoiceCancelled: (number: string) => `Invoice ${number} is cancelled. Please do not pay it.`,
  invoiceCorrected: (number: string, amount: string, day: string) =>
    `${amount} is now to pay for invoice ${number}, by ${day}. The corrected invoice is attached.`,
  staysValid: (number: string) => `Order ${number} stays valid for the new start.`,
  mayHaveBack: (amount: string) => `If you cannot come, you can have ${amount} back.`,
  cannotCome: 'If you cannot come, please tell the box office.',
  oldTicketsValid:
    'The tickets that you have still admit you. If we replace them, we write again. Your seats are now:',
  oldTicketsReplaced:
    'The box office has issued new tickets, and those that they replace no longer admit you. Your seats are now:',
  choose: (choices: string) =>
    `Please give the box office your order number, and say what you would like: ${choices}.`,
  chooseBeforeDoors: (choices: string) =>
    `In that case, tell the box office before the doors open what you would like: ${choices}.`,
  choices: {
    withDate:
      'your money back the way you paid, a gift card, or another date at no extra cost while seats last',
    withoutDate: 'your money back the way you paid, or a gift card',
  },
  askBoxOffice: 'To get it, please give the box office your order number.',
  askShop: 'The money comes from the shop where you paid. If it does not arrive, please ask there.',
  askShopBeforeDoors: 'In that case, tell the shop where you paid before the doors open.',
  seeAccount: 'Open your account',
  seeEvent: 'See the event',
  whyCircular: 'You get this e-mail because you ordered tickets for this performance.',
  why: {
    subscriptions: 'You get this e-mail because you asked for news of this event.',
    staff: 'You get this e-mail because you entered your address under Notifications at the box office.',
    sales: 'You get this e-mail because the box office has you as the promoter of these events.',
  },
  /** The page behind the link to unsubscribe. */
  stop: {
    ask: 'Stop these e-mails?',
    button: 'Unsubscribe',
    done: 'You are unsubscribed',
    ends: {
      subscriptions:
        'You will get no more news of the events that you follow. We still write when something happens to your tickets.',
      staff: 'You will get the box office’s notifications on its screens only.',
      sales: 'You will get no more sales figures by e-mail. The box office can switch them on again.',
    },
    wrong: 'This link is not valid',
    wrongNext: 'Copy the whole link from the e-mail, or ask the box office to stop the e-mails.',
    later: 'That did not work. Please try again in a few minutes.',
  },
}

/** The page on which a manager writes to the guests of a performance. */
export const circularText = {
  title: 'Write to the guests',
  back: 'Back to the event',
  subject: 'Subject',
  text: 'Message',
  hint: 'Only what guests need to know about this performance. Advertising needs their consent.',
  missing: { subject: 'Type a subject.', text: 'Type a message.' },
  tooLong: (by: number) => `Shorten it by ${counted(by, 'character')}.`,
  send: (n: number) => `Send to ${counted(n, 'guest')}`,
  ask: (n: number) => `Send this to ${counted(n, 'guest')} now?`,
  answers: { yes: 'Send', no: 'Go on writing' },
  sent: 'The message is on its way to the outbox.',
  toOutbox: 'Open the outbox',
  nobody: 'No guest of this performance has an e-mail address.',
  preview: 'Preview',
  previewHint: 'Each guest also reads their own name and seats, and gets a calendar entry.',
  unreached: (n: number) => `Not reached by e-mail: ${counted(n, 'order')}`,
  noPhone: 'no telephone',
  nameless: (n: number) => `Without a name or a telephone number: ${count(n)}`,
  earlier: 'Written so far',
}

import { count, counted, tickets } from './format'

/** The details and advice that follow the notification in an email to a customer. */
export const guestMailText = {
  collectCode: 'Show this code to collect your tickets:',
  ofOrder: (number: string, says: string) => `Order ${number}: ${says}`,
  nothingPaid: (number: string) =>
    `Order ${number}: you have not been charged for these tickets, and there is nothing to pay.`,
  depositStays: (number: string, amount: string) =>
    `Order ${number}: there is nothing to pay for these tickets. Your deposit of ${amount} will go towards your other tickets.`,
  unsettled: (number: string) =>
    `Order ${number}: you are due a refund of anything you have paid for these tickets. Please contact the box office.`,
  ways: {
    cash: (amount: string) => `${amount} was refunded in cash.`,
    card: (amount: string) =>
      `${amount} is being refunded to your card. It may take a few days to appear on your statement.`,
    transfer: (amount: string) =>
      `${amount} is being refunded to your bank account. This may take a few days.`,
    gift: (amount: string) => `${amount} has been added to your gift card.`,
  },
  willGoToCard: (amount: string) =>
    `${amount} will be refunded to the card that you paid with. You do not need to visit or contact the box office for this.`,
  bringCard: 'For a refund to your Interac card, please bring that card to the box office.',
  refundFailed: 'We tried to refund your card, but the refund did not go through.',
  byOwnMethod: (amount: string, method: string) => `${amount} has been refunded by ${method}.`,
  newGift: (amount: string) =>
    `${amount} has been put on a new gift card. If you do not have it yet, you can collect it from the box office with your order number.`,
  refundedTickets: 'These tickets have been returned:',
  reservationMoved: (number: string) => `Reservation ${number} has been moved to the new date and time.`,
  toPay: (number: string, amount: string) => `There is ${amount} left to pay on reservation ${number}.`,
  runsOut: (when: string) => `Your reservation expires on ${when} unless you collect the tickets by then.`,
  renewalRunsOut: (when: string) => `We will hold your seats until ${when}. Please pay by then.`,
  offerRunsOut: (when: string) =>
    `Your reservation expires on ${when} unless you pay or confirm that you are coming by then.`,
  askAgency: (agency: string) =>
    `If you cannot come, please let the box office know. You will then be refunded by ${agency}, where you bought the tickets.`,
  byAgency: (amount: string, agency: string) =>
    `${amount} will be refunded by ${agency}, where you bought the tickets.`,
  donated: (amount: string) => `Thank you for donating ${amount} to the venue.`,
  thanksForDonation: (amount: string) => `Thank you very much for your donation of ${amount}.`,
  wasDonation: 'This is a refund of your donation.',
  donationBack: (amount: string) => `This includes your donation of ${amount}.`,
  exchanged: 'Your tickets have been exchanged for another date.',
  otherDate: (amount: string) => `${amount} has been put towards your tickets for the new date.`,
  returned: (kept: number) =>
    `The refunded tickets are no longer valid.${kept > 0 ? ` You still have ${tickets(kept)} in this order.` : ''}`,
  othersStay: (number: string, n: number) =>
    `You still have ${tickets(n)} in order ${number} for performances that are going ahead.`,
  seasonStays: (name: string) => `Your season ticket ${name} is still valid for its other dates.`,
  invoiceCancelled: (number: string) => `Invoice ${number} has been cancelled. Please do not pay it.`,
  invoiceCorrected: (number: string, amount: string, day: string) =>
    `The amount due on invoice ${number} is now ${amount}, payable by ${day}. The corrected invoice is attached.`,
  staysValid: (number: string) => `Order ${number} is still valid for the new date and time.`,
  mayHaveBack: (amount: string) => `If you cannot come, you can claim a refund of ${amount}.`,
  cannotCome: 'If you cannot come, please let the box office know.',
  oldTicketsValid:
    'Your existing tickets are still valid. We will email you again if we replace them. Your seats are now:',
  oldTicketsReplaced:
    'We have issued new tickets, and the tickets they replace are no longer valid. Your seats are now:',
  choose: (choices: string) =>
    `Please contact the box office with your order number and tell us which you would prefer: ${choices}.`,
  chooseBeforeDoors: (choices: string) =>
    `To do so, please contact the box office before the doors open and tell us which you would prefer: ${choices}.`,
  choices: {
    withDate:
      'a refund to your original payment method, a gift card, or another date at no extra cost (subject to availability)',
    withoutDate: 'a refund to your original payment method or a gift card',
  },
  askBoxOffice: 'To claim your refund, please contact the box office with your order number.',
  askShop:
    'Your refund will come from the online shop where you paid. If it does not arrive, please contact the shop.',
  askShopBeforeDoors: 'To do so, please contact the online shop where you paid before the doors open.',
  seeAccount: 'Open your account',
  seeEvent: 'View the event',
  whyCircular: 'You are receiving this email because you booked tickets for this performance.',
  why: {
    subscriptions: 'You are receiving this email because you asked for updates about this event.',
    staff:
      'You are receiving this email because you entered your address under Notifications at the box office.',
    sales: 'You are receiving this email because you are listed as the promoter of these events.',
  },
  /** The page that the unsubscribe link opens. */
  stop: {
    ask: 'Unsubscribe from these emails?',
    button: 'Unsubscribe',
    done: 'You have been unsubscribed',
    ends: {
      subscriptions:
        'You will no longer receive updates about the events you follow. We will still email you about anything that affects your tickets.',
      staff: 'You will now see box office notifications on screen only.',
      sales:
        'You will no longer receive sales figures by email. The box office can turn these emails back on.',
    },
    wrong: 'This link is not valid',
    wrongNext: 'Copy the whole link from the email, or ask the box office to stop the emails.',
    later: 'Something went wrong. Please try again in a few minutes.',
  },
}

/** The page on which a manager emails the ticket holders of a performance. */
export const circularText = {
  title: 'Email ticket holders',
  back: 'Back to the event',
  subject: 'Subject',
  text: 'Message',
  hint: 'Include only essential information about this performance. Marketing emails require the customer’s consent.',
  missing: { subject: 'Enter a subject.', text: 'Enter a message.' },
  tooLong: (by: number) => `Shorten it by ${counted(by, 'character')}.`,
  send: (n: number) => `Send to ${counted(n, 'customer')}`,
  ask: (n: number) => `Send this to ${counted(n, 'customer')} now?`,
  answers: { yes: 'Send', no: 'Keep editing' },
  sent: 'The message is being added to the outbox.',
  toOutbox: 'Open the outbox',
  nobody: 'None of the ticket holders for this performance has an email address.',
  preview: 'Preview',
  previewHint: 'Each email also includes the customer’s name, their seats and a calendar entry.',
  unreached: (n: number) => `Cannot be emailed: ${counted(n, 'order')}`,
  noPhone: 'no phone number',
  nameless: (n: number) => `No name or phone number: ${count(n)}`,
  earlier: 'Previous messages',
}

import type { Sentence } from '../../sentence'
import { counted, tickets } from '../format'

const say = (what: string, next: string): Sentence => ({ what, next })
const contactUs = 'Please contact the box office.'

/** Text for the online shop's pages. */
export const shopText = {
  loading: 'Loading…',
  retrying: 'This page will try again automatically.',
  toProgramme: 'See what’s on',
  notFound: say('Page not found', 'The link may be incomplete, or the event may be over.'),
  notLoaded: say(
    'This page could not be loaded',
    'Check your connection, and reload the page. Your basket is safe.',
  ),
  reload: 'Reload the page',
  language: 'Language',
  practice: 'This shop is in test mode. No real money is taken.',
  hours: 'Box office opening hours',
  terms: 'Terms and conditions',
  privacy: 'Privacy notice',
  email: 'Email address',
  apply: 'Apply',
  states: {
    'sold-out': say('Sold out', 'Ask the box office about returns.'),
    wheelchairOnly: say('Sold out', 'Only wheelchair spaces are still available.'),
    mayReturn: say('Sold out for now', 'Some tickets are being held, and may become available again.'),
    notYet: (moment: string) => say('Not on sale yet', `Booking opens on ${moment}.`),
    closed: say('Not on sale online', contactUs),
    cancelled: say('Cancelled', 'This performance will not take place.'),
  },
  dates: {
    title: 'Dates and tickets',
    count: (n: number) => counted(n, 'performance'),
    presentedBy: (name: string) => `Presented by ${name}`,
    book: 'Book',
    all: (n: number) => `Show all ${counted(n, 'date')}`,
    fewer: 'Show fewer dates',
    hasCode: 'Do you have an access code?',
    code: 'Access code',
    codeApplied: (code: string) =>
      say(`You are using the code ${code}.`, 'Any dates and prices that it unlocks are now available.'),
  },
  waiting: {
    title: 'You are in the queue',
    position: 'Your position',
    why: 'Many people are booking at the moment. Keep this page open, and we will let you in automatically when it is your turn.',
    leave: 'Leave the queue',
  },
  checkout: {
    title: 'Checkout',
    addMore: 'Add more tickets',
    hasCode: 'Do you have a voucher or gift card?',
    code: 'Voucher or gift card code',
    giftCard: 'Gift card',
    leftToPay: 'Left to pay',
    details: 'Your details',
    name: 'Full name',
    donate: 'Would you like to add a donation?',
    donation: 'Donation',
    noDonation: 'No, thanks',
    newsletter: (venue: string) => `Email me news from ${venue}. I can unsubscribe at any time.`,
    accept: 'I accept the terms and conditions.',
    mustAccept: 'Please accept the terms to continue.',
    pay: (amount: string) => `Pay ${amount}`,
    payByGift: 'Pay with gift card',
    bookFree: 'Book tickets',
    viaStripe: 'You will enter your card details on Stripe’s secure payment page.',
  },
  order: {
    number: (number: string) => `Order ${number}`,
    reminder: say('You have an unpaid order.', 'We are holding its tickets for a few more minutes.'),
    view: 'View order',
    viewLast: 'View your last order',
    confirming: say('Confirming your payment', 'This usually takes a few seconds. Please do not pay again.'),
    unreachable: say(
      'We cannot show your order at the moment',
      'If you have paid, please do not pay again: you will either get your tickets or not be charged. This page will try again automatically.',
    ),
    unpaid: (time: string) => say('Your order is not paid yet', `We are holding your tickets until ${time}.`),
    pay: 'Continue to payment',
    change: 'Change order',
    release: 'Cancel order',
    atBoxOffice: say('This order can no longer be paid here', `You have not been charged. ${contactUs}`),
    notPaid: say(
      'This order was not completed',
      'You have not been charged, and the tickets are no longer being held.',
    ),
    paid: (isEmailed: boolean) =>
      say(
        'Here are your tickets',
        `Thank you for booking. ${isEmailed ? 'We are also sending them to you by email.' : 'Please download them or bookmark this page, because we cannot email them.'} Show the codes at the door.`,
      ),
    over: say('Thank you for coming', 'We hope to see you again soon.'),
    cancelled: say('Your event has been cancelled', 'We are sorry. You will find the details below.'),
    refunded: say('These tickets have been returned', 'They are no longer valid.'),
    pdf: 'Download tickets (PDF)',
    calendar: 'Add to calendar',
  },
  find: {
    short: 'My tickets',
    title: 'Send my tickets again',
    how: 'Enter the email address that you booked with, and we will send you your tickets for upcoming events.',
    send: 'Send tickets',
    sent: (email: string) =>
      say(
        `If we have tickets for ${email}, they are on their way.`,
        'If nothing arrives, check your spam folder or contact the box office.',
      ),
  },
  basket: {
    change: 'Change',
    empty: say('Your basket is empty', 'Choose an event to book tickets.'),
    ending: say('Your time is nearly up.', 'Your tickets will go back on sale in less than two minutes.'),
    extend: 'Get more time',
    expired: say(
      'Your tickets are no longer being held.',
      'Your time ran out, or they were taken off sale. We have kept the details that you entered.',
    ),
    again: 'Get these tickets again',
    title: 'Your basket',
    heldFor: (time: string) => `Held for ${time}`,
    checkOut: 'Check out',
  },
  problems: {
    offline: say('We cannot connect to the box office.', 'Check your connection, and try again.'),
    unavailable: say('Booking is temporarily unavailable.', 'Please try again in a minute.'),
    tooMany: (n: number) =>
      say(`You can book up to ${tickets(n)} online.`, 'For more, please contact the box office.'),
    tooOften: (minutes: number) =>
      say('Too many attempts.', `Please try again in ${counted(minutes, 'minute')}.`),
    priceChanged: say(
      'The price has changed.',
      'You have not been charged. Check the new total before you continue.',
    ),
    belowMinimum: (amount: string) => say(`We cannot take card payments of less than ${amount}.`, contactUs),
    plain: {
      SHOP_CLOSED: say(
        'Online booking is closed at the moment.',
        'Please try again later, or contact the box office.',
      ),
      SEAT_TAKEN: say('Someone else has just taken this seat.', 'Please choose another.'),
      NOT_ON_SALE: say('These tickets are not on sale online at the moment.', contactUs),
      NOT_FOUND: say('This is no longer available.', 'Please choose again.'),
      ONE_CURRENCY: say('This event is sold in another currency.', 'Please finish your current order first.'),
      HOLD_EXPIRED: say('Your tickets are no longer being held.', 'Please choose again.'),
      PRICE_NOT_MET: say(
        'A group price in your basket needs a different number of tickets.',
        'Please change your tickets.',
      ),
      CODE_NOT_ACCEPTED: say('We cannot accept this code.', 'Check it, and try again.'),
      BAD_REQUEST: say('Some of the details you entered are not valid.', 'Please check them.'),
    },
  },
}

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
  basket: {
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

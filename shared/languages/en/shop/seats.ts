import type { Sentence } from '../../sentence'
import { count, isOne, tickets } from '../format'

const say = (what: string, next: string): Sentence => ({ what, next })

/** Text for choosing seats in the online shop. */
export const shopSeatsText = {
  back: 'Back to all dates',
  views: { best: 'Best seats', map: 'Seating plan', list: 'List' },
  limit: (n: number) => `You can book up to ${tickets(n)} in one order.`,
  left: (n: number) => `${count(n)} left`,
  findSeats: 'Find seats',
  release: 'Release tickets',
  findWheelchair: 'Choose a wheelchair space',
  companionFor: (price: string) => `The companion seat beside it costs ${price}.`,
  onlyWheelchairs: 'Only wheelchair spaces are left',
  nothingChosen: 'No tickets chosen yet',
  showTickets: 'Show or hide your tickets',
  singleSeat: 'Single seat',
  stranded: (seat: string) =>
    say(`${seat} would be left on its own.`, 'Move along to close the gap, or leave at least two seats.'),
  lost: (seats: readonly string[]) =>
    say(
      `Someone else has just taken ${isOne(seats.length) ? 'this seat' : 'these seats'}: ${seats.join('; ')}.`,
      'Please choose again.',
    ),
  spaceNeeded: say(
    'A companion seat is sold only with its wheelchair space.',
    'Choose both, or contact the box office if you have booked the space already.',
  ),
  restricted: (seat: string, why: string) => say(`${seat} has a restricted view.`, why),
  companionAdded: say('We have added the companion seat.', 'Remove it if you do not need it.'),
}

import { noRow } from '../../../halls/place-label'
import { count, seats } from '../format'

/** Text for the seating plan. */
export const mapText = {
  keys: 'Use the arrow keys to move between seats, Enter or Space to select one, and Shift+Enter to select a range. Plus and minus zoom in and out. Press * to switch between the section, the seat and the whole plan.',
  goToSection: 'Go to section',
  showAll: 'Show all',
  bringOut: (name: string) => `Highlight on the plan: ${name}`,
  /** Shown beside a rectangle while it is being drawn. */
  framed: (free: number, notFree: number) =>
    free === 0 && notFree === 0
      ? seats(0)
      : [seats(free), notFree > 0 && `${count(notFree)} unavailable`].filter(Boolean).join(' · '),
  /** Shown after the user has requested several seats at once. */
  held: (n: number) => (n === 0 ? 'No seats were added.' : `${seats(n)} added.`),
  notFree: (places: string) => `Unavailable: ${places}.`,
  /** Shown when the user selects a blocked seat. */
  blocked: {
    what: (seat: string, why: string) => `${seat}. ${why}.`,
    several: (seats: string) => `Seats in ${seats}`,
    kept: 'Choose another seat. An admin can resolve this one under Cluster → Backups.',
    managersOnly: 'Ask a manager about it.',
    next: 'If the seat is returned, it goes back on hold.',
    untilReleased: 'until a manager releases it',
    until: (ends: readonly string[], goesByItself: boolean) =>
      `${goesByItself ? '' : 'at least '}until ${ends.join(' or ')}`,
    soldOut: {
      section: 'its section is sold out',
      price: 'its price zone is sold out',
      either: 'its section or price zone is sold out',
    },
    sell: 'Add to basket',
    release: 'Release for sale',
  },
  andMore: (n: number) => `and ${count(n)} more`,
  rowSeats: (row: string, labels: string) => (row === noRow ? `seat ${labels}` : `row ${row}, ${labels}`),
}

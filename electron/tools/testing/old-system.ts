import { seededRandom } from '../../services/demo/venue/random'

/** One line of the list. Seating row 0 means standing tickets. */
interface OldSystemBooking {
  event: string
  row: number
  seats: number[]
  count: number
  price: number
  codes: string[]
  /** Whether all the tickets in this booking share one barcode. */
  isParty: boolean
  isCancelled?: boolean
}

interface OldSystemOrder {
  number: string
  name: string
  isPaid: boolean
  bookings: OldSystemBooking[]
}

const standing = { event: 'A Recital', row: 0, seats: [] }
const events = ['gala', 'next-1', standing.event]
const [rows, seatsInRow] = [3, 6]
const surnames = 'Abel Brandt Carter Dunn Eder Falk Gill Hahn Ives Jung'.split(' ')
const headings = 'Order,Name,Event,Section,Row,Seats,Qty,Price each,Barcodes,Status'

const placesOf = ({ event, row, seats }: OldSystemBooking) => seats.map(seat => `${event} ${row} ${seat}`)
const whereIs = ({ event, row }: OldSystemBooking) => [event, row ? 'Stalls' : 'Floor', row || '']
const validOf = ({ bookings }: OldSystemOrder) => bookings.filter(booking => !booking.isCancelled)
const stateOf = ({ isPaid }: OldSystemOrder) => (isPaid ? 'paid' : 'unpaid')

/** Simulates another ticketing system that keeps selling and changing orders at random, for up to four export files. */
export function openOldSystem(seed: number, { needsNumbers = false } = {}) {
  const { below, pick } = seededRandom('old system', seed)
  const hasNumbers = below(4) > 0 || needsNumbers
  const codeKinds = pick([['none'], ['each'], ['party'], ['none', 'each', 'party']] as const)
  const orders: OldSystemOrder[] = []
  let lastCode = 770_000
  const nextCode = () => String(++lastCode)
  /** The seats in the last file. A vacated seat is only given to a new order, so that two orders never swap seats. */
  let listed: string[] = []

  function place(booking: OldSystemBooking, event: string, isNew = false): void {
    const others = orders.flatMap(validOf).filter(other => other !== booking)
    const taken = [
      ...others.flatMap(placesOf),
      ...(isNew ? [] : listed.filter(place => !placesOf(booking).includes(place))),
    ]
    const tried = Array.from({ length: event === standing.event ? 0 : 30 }, () => {
      const first = 1 + below(seatsInRow + 1 - booking.count)
      return {
        event,
        row: 1 + below(rows),
        seats: Array.from({ length: booking.count }, (_, n) => first + n),
      }
    })
    Object.assign(
      booking,
      tried.find(change => !placesOf({ ...booking, ...change }).some(one => taken.includes(one))) ?? standing,
    )
  }

  function book(order: OldSystemOrder, isNew: boolean): void {
    const count = 1 + below(3)
    const codes = Array.from({ length: { none: 0, each: count, party: 1 }[pick(codeKinds)] }, nextCode)
    const booking = { ...standing, count, price: pick([10, 15, 20]), codes, isParty: codes.length < count }
    place(booking, (!hasNumbers && order.bookings[0]?.event) || pick(events), isNew)
    order.bookings.push(booking)
  }

  function sell(): void {
    const n = orders.length
    const order = {
      number: hasNumbers ? `K${n}` : '',
      name: `Ida ${surnames[n]}`,
      isPaid: below(4) > 0,
      bookings: [],
    }
    orders.push(order)
    for (let left = 1 + Number(below(3) === 0); left > 0; left--) book(order, true)
  }

  function lessen(booking: OldSystemBooking): void {
    if (booking.count === 1) return
    const gone = below(booking.count)
    if (!booking.isParty) booking.codes.splice(gone, 1)
    booking.seats = booking.seats.toSpliced(gone, 1)
    booking.count--
  }

  const changes: ((booking: OldSystemBooking, order: OldSystemOrder) => unknown)[] = [
    booking => place(booking, booking.event),
    booking => hasNumbers && place(booking, pick(events)),
    booking => booking.price++,
    booking => Object.assign(booking, { codes: booking.codes.map(nextCode) }),
    lessen,
    (_, order) => Object.assign(order, { isPaid: true }),
    (_, order) => book(order, false),
    (booking, order) =>
      hasNumbers && validOf(order).length > 1 && order.bookings.splice(order.bookings.indexOf(booking), 1),
  ]

  const rowOf = (order: OldSystemOrder, booking: OldSystemBooking) =>
    [
      order.number,
      order.name,
      ...whereIs(booking),
      booking.seats.join(' '),
      booking.count,
      booking.price,
      booking.codes.join('|'),
      booking.isCancelled ? 'cancelled' : stateOf(order),
    ].join()

  const ticketsOf = (order: OldSystemOrder, booking: OldSystemBooking) =>
    Array.from({ length: booking.count }, (_, n) =>
      [
        order.name,
        ...whereIs(booking),
        booking.seats[n] ?? '',
        booking.price.toFixed(2),
        stateOf(order),
      ].join(' '),
    )

  return {
    /** Changes some orders, sells some more, and lists all orders. */
    nextFile(): string[] {
      listed = orders.flatMap(validOf).flatMap(placesOf)
      for (const order of orders) {
        if (validOf(order).length > 0 && below(6) === 0) pick(validOf(order)).isCancelled = true
        for (let left = below(3); left > 0 && validOf(order).length > 0; left--)
          pick(changes)(pick(validOf(order)), order)
      }
      for (let left = orders.length > 0 ? 2 : 4; left > 0; left--) sell()
      return [headings, ...orders.flatMap(order => order.bookings.map(booking => rowOf(order, booking)))]
    },
    /** Returns some tickets, sells some more, and lists only those changes, with the returns as negative quantities. */
    nextDay(day: string): string[] {
      const back = orders.flatMap(order => {
        if (validOf(order).length === 0 || below(2) === 0) return []
        const booking = pick(validOf(order))
        const count = 1 + below(booking.count)
        const gone = {
          ...booking,
          count: -count,
          seats: booking.seats.splice(0, count),
          codes: booking.isParty ? booking.codes : booking.codes.splice(0, count),
        }
        booking.count -= count
        booking.isCancelled = booking.count === 0
        return rowOf(order, gone)
      })
      const had = orders.length
      for (let left = had > 0 ? 2 : 4; left > 0; left--) sell()
      const sold = orders.slice(had).flatMap(order => order.bookings.map(booking => rowOf(order, booking)))
      return [`${headings},Transaction date`, ...[...back, ...sold].map(row => `${row},${day}`)]
    },
    /** The old system's valid tickets and barcodes, sorted. */
    valid: () => ({
      tickets: orders.flatMap(order => validOf(order).flatMap(booking => ticketsOf(order, booking))).sort(),
      codes: orders
        .flatMap(validOf)
        .flatMap(booking =>
          booking.isParty
            ? booking.codes.flatMap(code => Array<string>(booking.count).fill(code))
            : booking.codes,
        )
        .sort(),
    }),
  }
}

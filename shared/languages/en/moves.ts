import { count, counted, isOne, listOf, seats, tickets } from './format'

const verb = (n: number, one: string, other: string) => (isOne(n) ? one : other)
const guests = (n: number) => counted(n, 'customer')
const performances = (n: number) => counted(n, 'performance')

/** Moving a performance to another plan. */
export const moveText = {
  title: 'Move to another plan',
  back: 'Back',
  plan: 'Seating plan for this performance',
  versionOf: (layout: string, version: number) => `${layout}, version\u00a0${version}`,
  noPlan: 'sections without a plan',
  staysOn: (plan: string) => `Stay on ${plan}`,
  moveTo: (plan: string) => `Move to ${plan}`,
  door: (door: string) => `door ${door}`,
  noName: 'No name',

  changes: 'Changes',
  effects: {
    seats: ({ stay, vanish, added }: Record<'stay' | 'vanish' | 'added', number>) =>
      `${seats(stay)} ${verb(stay, 'is', 'are')} kept, ${count(vanish)} ${verb(vanish, 'is', 'are')} removed and ${count(added)} ${verb(added, 'is', 'are')} new.`,
    ticketsStay: (n: number) => `${tickets(n)} ${verb(n, 'is', 'are')} not affected.`,
    relabelled: (n: number) =>
      `${guests(n)} ${verb(n, 'keeps their seat', 'keep their seats')}, but with a different label, door or view.`,
    displaced: (n: number) => `${guests(n)} ${verb(n, 'loses their seat', 'lose their seats')}.`,
    along: (n: number) =>
      `${counted(n, 'more customer')} ${verb(n, 'moves', 'move')} to stay with their party.`,
    nobodyDisplaced: 'No one loses their seat.',
    lifted: (n: number) => `${seats(n)} ${verb(n, 'is', 'are')} no longer held.`,
    blocked: (n: number) => `The new plan holds ${counted(n, 'more seat')}.`,
    standing: (name: string, from: number, to: number) =>
      to === 0
        ? `${name} is removed, along with its ticket types.`
        : from === 0
          ? `${name} is added, with a capacity of ${count(to)}.`
          : `The capacity of ${name} changes from ${count(from)} to ${count(to)}.`,
    unsold: (names: readonly string[]) =>
      `There is no ticket type for ${listOf(names.map(name => `“${name}”`))}.`,
    priceThem: (name: string) => `Set prices for ${name}`,
    unsoldNext: 'Add one on the performance’s page after the move.',
  },
  parties: (n: number, people: number) =>
    `New seats for ${counted(n, 'party', 'parties')}, ${guests(people)}`,
  sitsOn: (where: string) => `Now: ${where}`,
  noSeats: (withWheelchair: boolean): string =>
    withWheelchair
      ? 'There is no wheelchair space left with enough seats for this party.'
      : 'There are not enough seats left.',
  notEqual: 'Different zone or type',
  apart: 'Not together',
  worse: (n: number) =>
    `${counted(n, 'party', 'parties')} will be split up or moved to a different zone or seat type. The prices paid do not change.`,
  acceptAll: (n: number) => `Accept and move ${guests(n)}`,
  moveIt: 'Move this performance',
  map: {
    name: 'The new plan, showing removed seats',
    vanishes: 'Removed',
    left: 'Must move',
    given: 'New seat',
    taken: 'Unavailable',
    free: 'Available',
  },

  guests: {
    title: 'Reseated customers',
    isOn: (plan: string) => `This performance uses ${plan}.`,
    isMoving: 'Customers are being moved to their new seats.',
    owed: (n: number) =>
      `${tickets(n)} still ${verb(n, 'shows the old seat. It remains', 'show the old seats. Each remains')} valid until a new one is printed, and scanning it shows the new seat.`,
    noneOwed: 'No tickets need reprinting.',
    print: (n: number) => `Print ${counted(n, 'new ticket')}`,
    ask: (n: number) =>
      `${verb(n, 'The customer’s existing ticket', 'The customers’ existing tickets')} will no longer be valid.`,
    printList: 'Print this list',
    asPdf: 'Printed tickets as PDF',
    printOne: 'Print…',
    printFor: (number: string) => `Print the new tickets for ${number}`,
    printed: 'Printed',
    columns: {
      name: 'Name',
      phone: 'Phone',
      from: 'Old seats',
      to: 'New seats',
      order: 'Order',
      tickets: 'New tickets',
    },
  },

  run: {
    title: 'Move performances',
    notPublished: 'This layout has no published version.',
    none: 'All upcoming performances in this hall already use this plan.',
    columns: { when: 'Date', name: 'Performance', plan: 'Current plan', guests: 'Customers' },
    tickAll: (n: number) => `All ${count(n)} where no one loses their seat`,
    seatThem: 'Reseat…',
    look: 'Review…',
    moveTicked: (n: number) => `Move ${performances(n)}`,
    moved: (n: number) => `${performances(n)} moved.`,
    owing: 'Customers who still have their old tickets',
    toPrint: (n: number) => `${tickets(n)} to print`,
  },
}

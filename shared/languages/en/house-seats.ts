import { count, counted, isOne, listOf } from './format'
import { planText } from './halls/plan'

const places = (n: number) => counted(n, 'seat')

export const houseSeatsText = {
  title: 'House seats',
  kinds: { ...planText.holds, group: 'Group' },
  places,
  summary: {
    held: 'held',
    awaited: (agency: string) => `waiting for the final sales list from ${agency}`,
    due: (n: number) => `release ${count(n)} now`,
    go: (n: number, time: string) => `${count(n)} ${isOne(n) ? 'is' : 'are'} released at ${time}`,
    dueAt: (n: number, time: string) => `${count(n)} due for release at ${time}`,
    late: (n: number) => `${count(n)} ${isOne(n) ? 'is' : 'are'} held past the start time`,
    wanted: (n: number) => `${count(n)} needed for the waiting list`,
    noOwner: (n: number) => `${count(n)} ${isOne(n) ? 'has' : 'have'} no owner`,
  },
  list: 'Current holds',
  none: 'There are no holds for this performance.',
  noOwner: 'no owner',
  due: 'Due',
  late: 'After the start',
  releaseDue: (n: number) => `Release ${count(n)} due`,
  typeSeats: 'Select seats',
  typeSeatsHint: 'F 9-12, or click the plan',
  noSuchSeats: 'No seats found. Use a format such as F 7-14, left F 7 or row F.',
  rowHasOnly: (seats: string) => `No section has all of these seats. That row has: ${seats}.`,
  leftOut: {
    taken: (seats: string) => `Skipped because they are sold, reserved or in a basket: ${seats}.`,
    held: (seats: string) => `Skipped because they are already held: ${seats}.`,
  },
  standing: (area: string, free: number) => `${area} (${count(free)} available)`,
  numberUpTo: (most: number) => `Enter a number up to ${count(most)}.`,
  selectedSeat: 'Selected',
  selected: (n: number) => `${places(n)} selected`,
  onlyArea: (area: string) => `Only ${area}`,
  howMany: 'Quantity',
  tooMany: (n: number) => `You can select up to ${places(n)} at a time.`,
  forManagers: 'Only a manager can hold or release seats.',
  notSold: {
    nobody: 'This type of hold cannot be sold. To sell these seats, change the hold type or release them.',
    manager: 'Only a manager can sell this type of hold.',
    tooMany: (n: number) => `You can sell up to ${places(n)} at a time.`,
    noPrice: 'No tickets are currently on sale for these seats.',
  },
  release: 'Release',
  releaseInRun: 'Release for the whole run',
  askRelease: (n: number) => `Put ${places(n)} on general sale?`,
  askReleaseToList: (n: number, wanted: number) =>
    `Release ${places(n)}? The waiting list needs ${count(wanted)} and has priority. Any seats left over go on general sale.`,
  askReleaseInRun: (n: number) =>
    `Release ${places(n)} for every performance in the run? They go to the waiting lists first, then on general sale.`,
  askReleaseHoldInRun:
    'Release this entire hold for every performance in the run? The seats go to the waiting lists first, then on general sale.',
  answers: { yes: 'Yes', no: 'No' },
  form: {
    title: 'Hold as house seats',
    letter: 'Hold type',
    noLetter: 'Enter the letter or name of a hold type.',
    afterStart: (start: string) => `This is after the performance starts (${start}).`,
    holder: 'Owner',
    holderHint: 'Company or group',
    reason: 'Reason',
    until: 'Release at',
    otherwise: (end: string) => `Default: ${end}`,
    shifts: 'For a whole run, seats are released the same length of time before each performance.',
    noDeadline: 'Enter a release time for a group hold.',
    stays: 'Never release automatically',
    hold: 'Hold',
    change: 'Change',
    inRun: 'Whole run',
  },
  held: (n: number) => `${places(n)} held.`,
  changed: (n: number) => `${places(n)} changed.`,
  released: (n: number) => `${places(n)} released.`,
  inRun: (n: number) =>
    n === 0
      ? 'There are no other upcoming dates in this run.'
      : `Also applied to ${counted(n, 'other date')}.`,
  onDate: (n: number, date: string) => `${date}: ${n === 0 ? 'no changes' : places(n)}.`,
  missing: {
    taken: (seats: string) => `Already sold or held on that date: ${seats}.`,
    notHeld: (seats: string) => `On that date, this hold does not include ${seats}.`,
  },
  noneOnDate: (date: string) => `These seats were not found on ${date}.`,
  overOnDate: (date: string) => `${date} was skipped because its release time has already passed.`,
  stillHeld: (n: number) => `${count(n)} more ${isOne(n) ? 'is' : 'are'} still held on that date.`,
  alsoInRun: (seats: string) => `If you choose the whole run, the other dates will also include ${seats}.`,
  alsoInHold: (seats: string) =>
    `If you choose the whole run, this also applies to ${seats} on dates where the hold includes them.`,
  heldAs: (holds: string) => `Already held: ${holds}`,
  askChange: (holds: string, kind: string) =>
    `These seats are already held (${holds}). Change the hold to ${kind}?`,
  runStopped: 'This performance was updated, but the rest of the run could not be completed.',
  rules: {
    title: 'Hold types',
    about: 'These rules apply to every performance, including existing holds.',
    letter: 'Letter',
    colour: 'Colour',
    soldBy: 'Sold by',
    minutesBefore: 'Due (minutes before start)',
    whenSoldOut: 'Due when sold out',
    goesByItself: 'When due',
    colours: {
      blue: 'Blue',
      violet: 'Violet',
      red: 'Red',
      grey: 'Grey',
      green: 'Green',
      orange: 'Orange',
      pink: 'Pink',
    },
    sellers: { cashier: 'Any cashier', manager: 'Managers', nobody: 'Not for sale' },
    soldOut: { never: 'No', section: 'Same section', price: 'Same price', either: 'Section or price' },
    going: { offered: 'Show a reminder', byItself: 'Release' },
    wrongLetter: 'Give each hold type a different letter.',
    wrongMinutes: (most: number) =>
      `Enter a whole number of minutes up to ${count(most)}, or leave the field blank.`,
    save: 'Save',
  },
}

export const guestListsText = {
  title: 'Guest lists',
  summary: (names: number) => (names === 0 ? 'guests' : `under ${counted(names, 'name')}`),
  none: 'There are no guests on the list for this performance.',
  search: 'Find a guest',
  nobodyFound: 'No guests match this name.',
  name: 'Name',
  host: 'Guests of',
  places: 'Tickets',
  listedBy: (name: string) => `added by ${name}`,
  strike: (name: string) => `Remove ${name} from the list`,
  reading:
    'Loading names… If the system is down, you can find them on the Door screen or in the offline pack.',
  askStrike: (name: string) =>
    `Remove ${name} from the list? Their tickets will be cancelled and the seats will go back on hold.`,
  askStrikeForSale: (name: string) =>
    `Remove ${name} from the list? Their tickets will be cancelled and the seats will go on sale, because the hold has ended.`,
  askStrikeInPart: (name: string, held: number) =>
    `Remove ${name} from the list? Their tickets will be cancelled. ${places(held)} will go back on hold and the rest will go on sale.`,
  add: 'Add guests',
  lines: 'Names, one per line',
  linesHint: 'Name, number of tickets, host. Paste from a spreadsheet, or type Ada Lovelace +1.',
  read: (names: number, n: number) => `${counted(names, 'name')}, ${places(n)}`,
  from: 'Seats from',
  noHold: 'Guest tickets come from held seats. Hold some under House seats first.',
  chooseHold: 'Choose a hold',
  chooseAnother: 'No seats left: choose another hold',
  whichHold: 'Choose which hold to use for these guests.',
  usedUp: 'This hold has no seats left. Choose another.',
  noLines: 'Paste or type at least one name.',
  tooMany: (n: number) => `You can add up to ${count(n)} names at a time.`,
  preview: 'Preview (not added yet)',
  line: 'Line',
  skipped: 'Skipped (heading or total)',
  listedWith: (n: number, host: string, name: string) =>
    `Already on the list as ${name}${host && `, guest of ${host}`}, with ${places(n)}`,
  grown: (names: readonly string[]) =>
    `Extra tickets were added in a separate envelope for ${listOf([...names])}.`,
  waits: 'This name is also on the waiting list.',
  alsoWaiting: (names: string[]) =>
    `Also on the waiting list: ${listOf(names)}. If it is the same person, remove them from the waiting list.`,
  othersWait: 'The seats will be offered to the waiting list first.',
  toCorrect: (n: number) => `Correct ${counted(n, 'line')} at the top of the table.`,
  unread: (words: string) => `“${words}” was not recognised.`,
  wrong: {
    name: 'The name is missing or too long.',
    count: 'After the name, add a comma and the number of tickets (1 to 20).',
    unclear: 'Enter only the name, one number and the host, for example: Ada Lovelace, 2, Radio 4',
    columns:
      'The columns could not be identified. Add a row of headings, such as First name, Surname, Tickets, Host.',
    column:
      'Rename this column Tickets, Plus ones or Host. To ignore it, put a minus sign before its heading, as in -Notes.',
    number: 'This column must contain a number. If a name contains a comma, put it in quotation marks.',
    beyond: 'This column has no heading. Add one, or delete the value.',
    answer: 'If this guest is coming, enter Yes in that column. Otherwise, delete the line.',
    host: 'If this is a note, a day or a seat, delete it. If it is the host, put it after the number: Ada Lovelace, 2, Echo',
    greeting: 'This looks like part of an email. Delete any greeting or signature.',
    remark:
      'Delete the note, or the whole line if this guest is not getting comps. For particular seats, choose a hold that includes them.',
    heading:
      'If this is a heading, delete it or end it with a colon, as in “Guests of the band:”. If it is a guest, add the number of tickets.',
    section:
      'If the people below are getting comps for this performance, delete this line or change it to “Guests of” and the host’s name. If not, delete their lines too.',
    terms:
      'This looks like a day, a price or a note. Delete it if this guest is getting comps for this performance, or delete the whole line if not. A host’s name must start with a capital letter.',
    empty: 'The number of tickets is missing.',
    sum: 'Tickets must equal Plus ones + 1. Correct one of the numbers, or put a minus sign before one of the two headings.',
    pair: 'Put each guest on a separate line. If a name contains a comma, put it in quotation marks. The host goes after the number: Ada Lovelace, 1, Echo',
    twice: 'This name is already on an earlier line.',
  },
  struck: (n: number, seats: string) => `This guest has ${places(n)} in total: ${seats}.`,
  hasEnvelope: (name: string, number: string) =>
    `Throw away envelope ${number}, which was printed for ${name}.`,
  hasTickets: (name: string) =>
    `${name} has already collected the tickets. Let them know that the tickets will not be accepted at the door.`,
  added: (n: number) => `${counted(n, 'name')} added.`,
  differing: (names: string) =>
    `Your new list has fewer tickets for ${names}. To remove a ticket, click the name and refund it.`,
  known: (n: number) => `Already on the list and unchanged: ${count(n)}.`,
  apart: (names: readonly string[]) => `Not seated together: ${listOf([...names])}.`,
  again: 'You can safely submit the same list again. No one will be added twice.',
}

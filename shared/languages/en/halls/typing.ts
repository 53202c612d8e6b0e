import { noRow } from '../../../halls/place-label'
import { count, counted, isOne } from '../format'

/** Typing a hall. */
export const typingText = {
  lines: 'The hall, line by line',
  take: 'Use this plan',
  cancel: 'Cancel',
  keeps: 'A section whose lines you change is drawn anew. The others stay.',
  loses: (section: string, n: number) => `${section} would lose ${counted(n, 'seat')}.`,
  losesMarks: (section: string, n: number) =>
    `${section}: ${counted(n, 'seat')} would lose a mark or change price zone.`,
  typeAll: 'A section keeps only the seats that you type.',
  usual: { section: 'Stalls', standing: 'Standing', pillar: 'Pillar', desk: 'Sound desk' },
  help: 'What you can type',
  /** Each example is a line that can be typed, and what it does. */
  examples: [
    ['Stalls: door 2', 'begins a section'],
    ['A-O 1-20 odd left, aisle in the middle', 'draws 15 rows'],
    ['P 1-4 wheelchairs with companions', 'two pairs'],
    ['A-E zone Front', 'gives earlier rows a price zone'],
    ['F 1-4 house seats', 'held; also press, artists, technical, access, quota'],
    ['O 19-20 restricted view: pillar', 'with its reason'],
    ['N no seat 5 (pillar)', 'a missing seat; also (sound desk)'],
    ['Box A: 4 seats, left', 'a box beside the first section'],
    ['Balcony: tier First floor', 'the next section'],
    ['A-K 24 seats, curved, without I, from the right', 'also: odd, even, removable, grade 1'],
    ['L-M 1-30 aisles after 8 and 22, hundreds in the middle', 'three blocks'],
    ['aisle', 'an aisle across the hall'],
    ['Gallery: 80 standing', 'a standing area'],
  ],
  placeholder: 'A-O 1-20 odd left, aisle in the middle',
  inLine: (line: number, problem: string) => `Line ${count(line)}: ${problem}`,
  unread: (n: number) => `${counted(n, 'line')} ${isOne(n) ? 'is' : 'are'} not fully read.`,
  problems: {
    'no-effect': (words: string) => `“${words}” has no effect here.`,
    'no-such-row': (row: string) => `row ${row} is not drawn yet.`,
    'row-or-seat': (n: string) => `say “without row ${n}” or “without seat ${n}”.`,
    'several-boxes': (_: string) => 'give each box a line of its own, such as Box 1: 4 seats.',
    'name-or-count': (digits: string) => `“${digits}” may be one number or two. Type a colon after the name.`,
    'seat-or-count': (words: string) =>
      `“${words}” may be one seat, or so many. Name the seats, such as 1-2, or seat 2.`,
    'one-door': (words: string) =>
      `a ticket names one door, not “${words}”. Give the rows or seats theirs: A-F door 1.`,
    'lone-companion': (seat: string) =>
      `no wheelchair place beside ${seat} lacks a companion. Mark that place first.`,
    'rows-in-box': (name: string) =>
      `“${name}” has seats without a row already. Delete that number of seats, or begin a new section.`,
    'which-seats': (row: string) => `draw ${rowOrBox(row)} first, and mark its seats in another line.`,
    'area-twice': (name: string) => `“${name}” has its standing places already. Give this area another name.`,
    'mark-in-name': (words: string) => `put a comma before “${words}”, or the whole name in quotation marks.`,
    'empty-section': (name: string) => `“${name}” begins a section, but no seats follow.`,
    unknown: (words: string) => `“${words}” is not understood.`,
    'row-order': (rows: string) => `the rows ${rows} do not follow each other.`,
    'no-seats': (row: string) => `say which seats ${rowOrBox(row)} has, such as 1-20.`,
    'row-twice': (row: string) =>
      `${rowOrBox(row)} is drawn already. Begin a new section, or change its seats: ${inRow(row)}no seat 5 (pillar), or ${inRow(row)}1-2 wheelchair.`,
    'no-such-seat': (row: string) => `${rowOrBox(row)} has no such seat.`,
    'no-rows': (_: string) => 'begin with the rows, such as A-F.',
    'too-many': (_: string) => 'a plan cannot have this number of places.',
  },
  /** The phrases that can be typed, separated by `|`. English ones work in every language. */
  word: {
    rows: 'rows|row',
    to: 'to',
    of: 'of|with|x',
    and: 'and',
    seats: 'seats|seat|places|place|chairs|chair',
    box: 'box',
    total: 'total|in all|sum|capacity',
    each: 'each',
    left: 'left|on the left|house left',
    right: 'right|on the right|house right',
    upstairs: 'upstairs|downstairs',
    pillar: 'pillar|pillars|a pillar|column',
    desk: 'sound desk|mixing desk|the sound desk',
    filler:
      'for|people|capacity|left to right|each|with|a row|per row|from the left|from left|straight|is|are',
    has: 'has|have',
    missing: 'missing|is missing|are missing',
    oddLeft: 'odd left|odd on the left|even right|even on the right',
    oddRight: 'odd right|odd on the right|even left|even on the left',
    odd: 'odd|odd only|odd numbers',
    even: 'even|even only|even numbers',
    hundreds: 'hundreds|hundreds in the middle|hundreds in the centre|hundreds in the center',
    fromRight: 'from the right|from right|right to left',
    aisleInMiddle:
      'aisle in the middle|aisle in the centre|aisle in the center|middle aisle|centre aisle|center aisle',
    aislesAfter: 'aisle after|aisles after|aisle after seat|aisles after seats',
    aisle: 'aisle|cross aisle|gap',
    curved: 'curved|curve',
    without: 'without|skip|except|no|missing',
    noStage: 'no stage|without a stage|without stage',
    standing: 'standing|standing places|standing room|standing area|unreserved',
    zone: 'zone|price zone|category',
    level: 'tier|level',
    door: 'door|entrance',
    grade: 'grade',
    wheelchair: 'wheelchair|wheelchairs|wheelchair space|wheelchair spaces',
    severalMarks: 'wheelchairs|wheelchair spaces|house seats',
    companions: 'companion|companions|a companion|companion seat|companion seats|carer|carers|a carer',
    restrictedView: 'restricted view|restricted|obstructed view',
    removable: 'removable',
    house: 'house seats|house seat|house hold|held for the house',
    artist: 'artist|artists',
    press: 'press',
    technical: 'technical',
    access: 'access',
    quota: 'quota',
  },
}

const inRow = (row: string) => (row === noRow ? '' : `${row} `)
const rowOrBox = (row: string) => (row === noRow ? 'the box' : `row ${row}`)

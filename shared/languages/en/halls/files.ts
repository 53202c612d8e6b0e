import type { Unreadable } from '../../../files/unreadable'
import type { PlanFile } from '../../../halls/files/open'
import type { AnswerTo, QuestionId, RejectionReason } from '../../../halls/files/reading'
import type { Sentence } from '../../sentence'
import { bytes, count, counted, isOne, seats } from '../format'
import { placeText } from './places'
import { planText } from './plan'

/** `ask` takes the number of things that the question concerns, and the value that it is about. */
type Questions = {
  [Id in QuestionId]: { ask(n: number, about?: string): string; answers: Record<AnswerTo<Id>, string> }
}

const rows = (n: number) => counted(n, 'row')
const sections = (n: number) => counted(n, 'section')
const have = (n: number) => (isOne(n) ? 'has' : 'have')
const are = (n: number) => (isOne(n) ? 'is' : 'are')
const mendLater = 'Leave it; I will mend it in the editor'
const onlyThePlan = 'Check that this is the file with the plan, and save only the plan in it.'

const questions: Questions = {
  sheets: {
    ask: n => `The workbook has ${counted(n, 'sheet')} with seats. Are they one hall?`,
    answers: { all: 'Yes, read them all', first: 'No, read only the first' },
  },
  'unread-columns': {
    ask: n => `${counted(n, 'column')} ${have(n)} a heading that is not known.`,
    answers: { ignore: 'Not read. The template shows the usual headings.' },
  },
  'unread-text': {
    ask: n => `${counted(n, 'text')} in the file ${are(n)} not part of the plan.`,
    answers: { ignore: 'Not read. Add what matters in the editor.' },
  },
  kind: {
    ask: (n, about) =>
      `${seats(n)} ${are(n)} marked ${about ? `“${about}”` : 'in yet other ways'}. What does that mean?`,
    answers: {
      open: 'Not answered yet',
      ...planText.kinds,
      house: 'House seat',
      zone: 'A price zone',
      'no-seat': 'No seat; leave it out',
    },
  },
  'odd-labels': {
    ask: n => `${seats(n)} ${have(n)} an unusual number. Should tickets show it?`,
    answers: { reject: 'No, it is a mistake', keep: 'Yes, as it is written' },
  },
  spellings: {
    ask: n =>
      `${counted(n, 'name or price', 'names or prices')} ${are(n)} written in several ways. Do they mean the same?`,
    answers: { same: 'Yes, use the first spelling', different: 'No, keep them apart' },
  },
  'row-order': {
    ask: n =>
      `The file lists the rows of ${sections(n)} in an order of its own. How do they run from the stage?`,
    answers: { counted: 'As counted: A to Z, then AA; 2 before 10', file: 'As in the file' },
  },
  blanks: {
    ask: n => `${counted(n, 'line')} ${have(n)} no section or no row. Take it from the line above?`,
    answers: { above: 'Yes, as in the line above', reject: 'No, leave them out' },
  },
  standing: {
    ask: n => `${counted(n, 'line')} ${have(n)} a quantity but no row. Are these standing places?`,
    answers: {
      standing: 'Yes, standing places',
      seats: 'No, seats, as in a box',
      reject: 'No, leave them out',
    },
  },
  'odd-only': {
    ask: n =>
      `In ${counted(n, 'block')} the quantity covers only half the seat numbers. Is every other number meant?`,
    answers: { 'every-other': 'Yes, every other number', all: 'No, every number' },
  },
  'maybe-odd': {
    ask: n => `In ${counted(n, 'block')} both ends are odd, or both are even. Which numbers lie between?`,
    answers: { all: 'Every number', 'every-other': 'Every other number' },
  },
  positions: {
    ask: () => 'From where does the file measure the position of a seat?',
    answers: { nested: 'From its row', absolute: 'From the corner of the plan' },
  },
  taken: {
    ask: n => `${seats(n)} ${are(n)} marked as taken. Should every performance hold them?`,
    answers: { free: 'No, sell them', held: 'Yes, as house seats' },
  },
  ids: {
    ask: n => `The names of ${counted(n, 'circle')} look like rows and numbers. Are they?`,
    answers: { ids: 'Yes, use them', positions: 'No, number the seats by position' },
  },
  front: {
    ask: () => 'The drawing shows no stage. Where is the first row?',
    answers: { top: 'At the top', bottom: 'At the bottom' },
  },
  lettering: {
    ask: n => `${rows(n)} ${have(n)} no label. What are the rows called, from the front?`,
    answers: { letters: 'A, B, C…', 'without-i-o': 'A, B, C… without I and O', numbers: '1, 2, 3…' },
  },
  numbering: {
    ask: n => `How do the numbers run in ${rows(n)}, as the plan shows them?`,
    answers: {
      'from-left': 'From the left: 1 2 3 4',
      'from-right': 'From the right: 4 3 2 1',
      'odd-left': 'Odd on the left: 3 1 2 4',
      'odd-right': 'Odd on the right: 4 2 1 3',
    },
  },
  gaps: {
    ask: n => `Numbers are missing in ${rows(n)}. Is there a gap between the seats?`,
    answers: { leave: 'Yes, they are not neighbours', close: 'No, they stand side by side' },
  },
  colours: {
    ask: n => `The seats have ${counted(n, 'colour')}. Are these price zones?`,
    answers: { zones: 'Yes, a zone for each colour', ignore: 'No' },
  },
  'shared-name': {
    ask: n =>
      `The name of ${sections(n)} is used on several tiers or in several categories. Are these different sections?`,
    answers: { apart: 'Yes, keep them apart', together: 'No, it is one section' },
  },
  twice: {
    ask: n => `${seats(n)} ${are(n)} in the file twice.`,
    answers: { once: 'Take each seat once', keep: mendLater },
  },
  'same-label': {
    ask: n => `${seats(n)} ${have(n)} the row and number of another seat, but another position.`,
    answers: { keep: mendLater, letter: 'Add a letter: 12 and 12a', once: 'Take only the first' },
  },
  'sections-overlap': {
    ask: n => `${sections(n)} are drawn on top of each other.`,
    answers: { apart: 'Move them apart', keep: mendLater },
  },
  'same-spot': {
    ask: n => `${seats(n)} ${isOne(n) ? 'stands' : 'stand'} on the spot of another seat.`,
    answers: { apart: 'Move to the nearest free spot', once: 'Take only the first', keep: mendLater },
  },
  'unknown-zone': {
    ask: n => `${seats(n)} ${are(n)} in a price zone that the file does not list.`,
    answers: { add: 'Add the zone', none: mendLater },
  },
  'no-zone': {
    ask: n => `${seats(n)} ${have(n)} no price zone.`,
    answers: {
      'one-zone': 'One zone for all of them',
      'by-section': 'A zone for each section',
      none: mendLater,
    },
  },
  kinds: {
    ask: n => `The category of ${seats(n)} mentions wheelchairs, companions or the view. Mark these seats?`,
    answers: { read: 'Yes, mark them', ignore: 'No, they are ordinary seats' },
  },
  'lone-companion': {
    ask: n => `${counted(n, 'companion seat')} ${have(n)} no wheelchair place nearby.`,
    answers: { seat: 'Sell as ordinary seats', keep: mendLater },
  },
  'new-ids': {
    ask: n => `${seats(n)} ${have(n)} an id that is too long, or that another seat has too.`,
    answers: { new: 'They get new ids.' },
  },
  split: {
    ask: n => `${sections(n)} ${have(n)} more seats than a section can have.`,
    answers: { split: 'Split between rows', keep: mendLater },
  },
}

const rejections: Record<RejectionReason, (value: string) => string> = {
  'no-row': value => `“${value}” has no row.`,
  'no-seat': value => `“${value}” has no seat number.`,
  'no-section': value => `No line describes the section “${value}”.`,
  'no-position': value => (value ? `“${value}” is not a position.` : 'The position is missing.'),
  'too-long': value => `“${value}” is too long.`,
  'not-a-number': value => `“${value}” is not a whole number.`,
  date: value => `“${value}” is a date. Format the column as text, and type it again.`,
  quantity: value => `The quantity does not fit the numbers (${value}).`,
  'bad-value': value => `“${value}” is not a possible value.`,
  'not-a-seat': value => `“${value}” stands among the seats, but does not look like them.`,
  'far-away': value => `“${value}” lies far outside the hall.`,
  sheet: value => `The sheet “${value}” was not read.`,
  'left-out': value => `${value} is left out because of your answer.`,
}

/** Each takes the limit that the file exceeds, or the line at which it breaks. */
const unreadable: Record<Unreadable, (figure: number) => Sentence> = {
  empty: () => ({ what: 'The file is empty.', next: 'Save it again, or choose another one.' }),
  'too-large': most => ({ what: `The file is larger than ${bytes(most)}.`, next: onlyThePlan }),
  'unpacks-too-large': most => ({ what: `The file unpacks to more than ${bytes(most)}.`, next: onlyThePlan }),
  picture: () => ({
    what: 'This is a picture, and seats cannot be read from it.',
    next: 'Lay it under the plan in the editor, and trace it.',
  }),
  pdf: () => ({
    what: 'This is a PDF, and seats cannot be read from it.',
    next: 'Ask for the drawing as SVG, or trace a picture of it in the editor.',
  }),
  archive: () => ({
    what: 'This is an archive of several files.',
    next: 'Unpack it, and choose the plan’s file.',
  }),
  'old-workbook': () => ({
    what: 'This is an old or a password-protected Office file.',
    next: 'Save it as .xlsx without a password, or as CSV.',
  }),
  broken: line => ({
    what: line ? `The file is damaged at line ${count(line)}.` : 'The file is damaged or incomplete.',
    next: 'Save or download it again.',
  }),
  'open-quote': line => ({
    what: `A quotation mark in line ${count(line)} is never closed.`,
    next: 'Remove it or close it, and try again.',
  }),
  'no-plan': () => ({
    what: 'No seats were found in this file.',
    next: 'A list needs a line of headings, such as Section, Row, Seat. A drawing needs one cell for each seat.',
  }),
  'no-circles': () => ({
    what: 'No seats were found in this drawing.',
    next: 'Draw one circle for each seat, and save it as SVG again.',
  }),
  'too-many-seats': most => ({ what: `The file has more than ${seats(most)}.`, next: onlyThePlan }),
  'too-many-zones': most => ({
    what: `The file has more than ${count(most)} price zones.`,
    next: 'Check the column with the zone or the category.',
  }),
}

/** Importing and exporting a hall's plan. */
export const planFilesText = {
  /** For what a file leaves unnamed. */
  names: {
    section: 'Hall',
    zone: 'Standard',
    category: 'Category',
    stage: planText.stage,
    colours: {
      red: 'red',
      orange: 'orange',
      yellow: 'yellow',
      green: 'green',
      blue: 'blue',
      purple: 'purple',
      grey: 'grey',
      white: 'white',
    },
    rowAt: placeText.row,
    seatAt: planText.seatAt,
  },
  questions,
  rejections,
  unreadable,
  cannotOpen: { what: 'The file could not be opened.', next: 'Choose a file, not a folder, and try again.' },
  forms: {
    own: 'Exported plan',
    pretix: 'pretix seating plan',
    list: 'List of seats',
    drawing: 'Drawing in cells',
    svg: 'SVG drawing',
  } satisfies Record<PlanFile['form'], string>,
  title: 'Import a plan',
  invitation: 'Drop a file here, or paste cells from a spreadsheet',
  nothingChanges: 'You see the plan before anything changes.',
  choose: 'Choose a file',
  chooseAnother: 'Another file',
  pasted: 'Pasted cells',
  kinds: {
    list: { name: 'A list', how: 'One line for each seat, row or block. CSV, Excel or OpenDocument.' },
    drawing: { name: 'A drawing in cells', how: 'One cell for each seat. Blank cells are aisles.' },
    svg: { name: 'An SVG drawing', how: 'One circle for each seat.' },
    pretix: { name: 'A pretix plan', how: 'The JSON file of its seating editor.' },
  },
  template: 'Save a template',
  templateName: 'template',
  templateLines: [
    ['Section', 'Row', 'First seat', 'Last seat', 'Quantity', 'Price zone', 'Kind', 'Door'],
    ['Stalls', 'A', '1', '14', '14', 'Front', '', '1'],
    ['Stalls', 'A', '15', '15', '1', 'Front', 'Wheelchair place', '1'],
    ['Stalls', 'A', '16', '16', '1', 'Front', 'Companion seat', '1'],
    ['Stalls', 'B-H', '1', '16', '16', 'Front', '', '1'],
    ['Balcony', 'A', '1', '20', '20', 'Back', '', '2'],
    ['Gallery', '', '', '', '40', '', '', ''],
  ],
  found: (seatCount: number, sectionCount: number) => `${seats(seatCount)} in ${sections(sectionCount)}`,
  standing: (n: number) => counted(n, 'standing place'),
  compared: (kept: number, added: number, gone: number) =>
    `Of the present plan, ${seats(kept)} ${isOne(kept) ? 'stays' : 'stay'} and ${count(gone)} ${isOne(gone) ? 'goes' : 'go'}; ${count(added)} ${are(added)} new.`,
  unanswered: (n: number) => `${counted(n, 'question')} ${isOne(n) ? 'needs' : 'need'} an answer.`,
  unread: (n: number) => `${counted(n, 'part')} of the file ${are(n)} not read.`,
  noQuestions: 'The file leaves no questions open.',
  examples: (examples: readonly string[], isAll: boolean) => examples.join(' · ') + (isAll ? '' : '…'),
  rejected: (n: number) => `${count(n)} not taken`,
  inLine: (line: number | undefined, what: string) => (line ? `Line ${line}: ${what}` : what),
  more: (n: number) => `and ${count(n)} more`,
  take: 'Use this plan',
  cancel: 'Cancel',
  export: 'Export',
  asCsv: { name: 'CSV', how: 'Everything; comes back unchanged' },
  asPretix: { name: 'pretix JSON', how: 'Leaves out doors, tiers, holds and wheelchair places on demand' },
}

import type { Unreadable } from '../../../files/unreadable'
import type { PlanFile } from '../../../halls/files/open'
import type { PlanAnswerTo, PlanQuestionId, PlanRejectionReason } from '../../../halls/files/reading'
import type { Sentence } from '../../sentence'
import { bytes, count, counted, isOne, seats } from '../format'
import { placeText } from './places'
import { planText } from './plan'

/** `ask` takes the number of items affected and the value in question. */
type PlanQuestionTexts = {
  [Id in PlanQuestionId]: {
    ask(n: number, about?: string): string
    answers: Record<PlanAnswerTo<Id>, string>
  }
}

const rows = (n: number) => counted(n, 'row')
const sections = (n: number) => counted(n, 'section')
const have = (n: number) => (isOne(n) ? 'has' : 'have')
const are = (n: number) => (isOne(n) ? 'is' : 'are')
const mendLater = 'Fix it later in the editor'
const onlyThePlan = 'Check that this is the right file, and remove everything from it except the plan.'

const questions: PlanQuestionTexts = {
  sheets: {
    ask: n => `The workbook has ${counted(n, 'sheet')} with seats. Are they all part of one hall?`,
    answers: { all: 'Yes, import them all', first: 'No, import only the first' },
  },
  'unread-columns': {
    ask: n => `${counted(n, 'column')} ${have(n)} an unrecognised heading.`,
    answers: { ignore: 'Ignored. See the template for the standard headings.' },
  },
  'unread-text': {
    ask: n => `${counted(n, 'piece of text', 'pieces of text')} in the file ${are(n)} not part of the plan.`,
    answers: { ignore: 'Ignored. Add anything you need in the editor.' },
  },
  kind: {
    ask: (n, about) =>
      `${seats(n)} ${are(n)} marked ${about ? `“${about}”` : 'in other ways'}. What does that mean?`,
    answers: {
      open: 'Not answered yet',
      ...planText.kinds,
      house: 'House seat',
      zone: 'A price zone',
      'no-seat': 'Not a seat (leave it out)',
    },
  },
  'odd-labels': {
    ask: n => `${seats(n)} ${have(n)} an unusual number. Should tickets show it?`,
    answers: { reject: 'No, it is a mistake', keep: 'Yes, as written' },
  },
  spellings: {
    ask: n =>
      `${counted(n, 'name or price', 'names or prices')} ${are(n)} written in more than one way. Do the versions mean the same thing?`,
    answers: { same: 'Yes, use the first spelling', different: 'No, keep them separate' },
  },
  'row-order': {
    ask: n =>
      `The file lists the rows of ${sections(n)} in an unusual order. What is their order, starting from the stage?`,
    answers: { counted: 'Standard order: A to Z, then AA; 2 before 10', file: 'As in the file' },
  },
  blanks: {
    ask: n => `${counted(n, 'line')} ${have(n)} no section or row. Copy it from the line above?`,
    answers: { above: 'Yes, copy it', reject: 'No, leave them out' },
  },
  standing: {
    ask: n => `${counted(n, 'line')} ${have(n)} a quantity but no row. Is this standing room?`,
    answers: {
      standing: 'Yes, standing room',
      seats: 'No, seats (such as a box)',
      reject: 'No, leave them out',
    },
  },
  'odd-only': {
    ask: n =>
      `In ${counted(n, 'block')} the quantity covers only half the seat numbers. Do the seats use every other number?`,
    answers: { 'every-other': 'Yes, every other number', all: 'No, every number' },
  },
  'maybe-odd': {
    ask: n =>
      `In ${counted(n, 'block')} the first and last seats are both odd or both even. Which numbers are used in between?`,
    answers: { all: 'Every number', 'every-other': 'Every other number' },
  },
  positions: {
    ask: () => 'Where are the seat positions in this file measured from?',
    answers: { nested: 'From the seat’s row', absolute: 'From the corner of the plan' },
  },
  taken: {
    ask: n => `${seats(n)} ${are(n)} marked as taken. Should they be held for every performance?`,
    answers: { free: 'No, sell them', held: 'Yes, as house seats' },
  },
  ids: {
    ask: n => `The names of ${counted(n, 'circle')} look like row and seat numbers. Use them?`,
    answers: { ids: 'Yes, use them', positions: 'No, number the seats by position' },
  },
  front: {
    ask: () => 'The drawing shows no stage. Where is the first row?',
    answers: { top: 'At the top', bottom: 'At the bottom' },
  },
  lettering: {
    ask: n => `${rows(n)} ${have(n)} no label. How should the rows be labelled, starting from the front?`,
    answers: { letters: 'A, B, C…', 'without-i-o': 'A, B, C… without I and O', numbers: '1, 2, 3…' },
  },
  numbering: {
    ask: n => `How are the seats in ${rows(n)} numbered, as you look at the plan?`,
    answers: {
      'from-left': 'From the left: 1 2 3 4',
      'from-right': 'From the right: 4 3 2 1',
      'odd-left': 'Odd on the left: 3 1 2 4',
      'odd-right': 'Odd on the right: 4 2 1 3',
    },
  },
  gaps: {
    ask: n => `Numbers are missing in ${rows(n)}. Is there a gap between the seats?`,
    answers: { leave: 'Yes, there is a gap', close: 'No, they are side by side' },
  },
  colours: {
    ask: n => `The seats have ${counted(n, 'colour')}. Are these price zones?`,
    answers: { zones: 'Yes, a zone for each colour', ignore: 'No' },
  },
  'shared-name': {
    ask: n =>
      `The name of ${sections(n)} is used on several tiers or in several categories. Are these different sections?`,
    answers: { apart: 'Yes, keep them separate', together: 'No, it is one section' },
  },
  twice: {
    ask: n => `${seats(n)} ${are(n)} in the file twice.`,
    answers: { once: 'Import each seat once', keep: mendLater },
  },
  'same-label': {
    ask: n => `${seats(n)} ${have(n)} the same row and number as another seat, but a different position.`,
    answers: { keep: mendLater, letter: 'Add a letter: 12 and 12a', once: 'Keep only the first' },
  },
  'sections-overlap': {
    ask: n => `${sections(n)} are drawn on top of each other.`,
    answers: { apart: 'Move them apart', keep: mendLater },
  },
  'same-spot': {
    ask: n => `${seats(n)} ${isOne(n) ? 'is' : 'are'} in the same position as another seat.`,
    answers: { apart: 'Move to the nearest empty position', once: 'Keep only the first', keep: mendLater },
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
    answers: { read: 'Yes, mark them', ignore: 'No, they are standard seats' },
  },
  'lone-companion': {
    ask: n => `${counted(n, 'companion seat')} ${have(n)} no wheelchair space nearby.`,
    answers: { seat: 'Sell as standard seats', keep: mendLater },
  },
  'new-ids': {
    ask: n => `${seats(n)} ${have(n)} an ID that is too long or not unique.`,
    answers: { new: 'New IDs will be assigned.' },
  },
  split: {
    ask: n => `${sections(n)} ${have(n)} more than the maximum number of seats.`,
    answers: { split: 'Split between rows', keep: mendLater },
  },
}

const rejections: Record<PlanRejectionReason, (value: string) => string> = {
  'no-row': value => `“${value}” has no row.`,
  'no-seat': value => `“${value}” has no seat number.`,
  'no-section': value => `The section “${value}” is not defined in the file.`,
  'no-position': value => (value ? `“${value}” is not a valid position.` : 'The position is missing.'),
  'too-long': value => `“${value}” is too long.`,
  'not-a-number': value => `“${value}” is not a whole number.`,
  date: value => `“${value}” is a date. Format the column as text and re-enter the value.`,
  quantity: value => `The quantity does not match the seat numbers (${value}).`,
  'bad-value': value => `“${value}” is not allowed here.`,
  'not-a-seat': value => `“${value}” is among the seats but does not look like a seat.`,
  'far-away': value => `“${value}” is far outside the hall.`,
  sheet: value => `The sheet “${value}” was not imported.`,
  'left-out': value => `${value} was left out because of your answer.`,
}

/** Each function takes the limit that was exceeded, or the line number of the error. */
const unreadable: Record<Unreadable, (figure: number) => Sentence> = {
  empty: () => ({ what: 'The file is empty.', next: 'Save it again, or choose another one.' }),
  'too-large': most => ({ what: `The file is larger than ${bytes(most)}.`, next: onlyThePlan }),
  'unpacks-too-large': most => ({ what: `The file unpacks to more than ${bytes(most)}.`, next: onlyThePlan }),
  picture: () => ({
    what: 'This is a picture, and seats cannot be read from it.',
    next: 'Add it as a picture in the editor and trace over it.',
  }),
  pdf: () => ({
    what: 'This is a PDF, and seats cannot be read from it.',
    next: 'Ask for the drawing as SVG, or trace a picture of it in the editor.',
  }),
  archive: () => ({
    what: 'This is an archive containing several files.',
    next: 'Extract it and choose the file that contains the plan.',
  }),
  'old-workbook': () => ({
    what: 'This Office file is in an old format or is password-protected.',
    next: 'Save it as .xlsx without a password, or as CSV.',
  }),
  broken: line => ({
    what: line ? `The file is damaged at line ${count(line)}.` : 'The file is damaged or incomplete.',
    next: 'Save or download it again.',
  }),
  'open-quote': line => ({
    what: `A quotation mark on line ${count(line)} is not closed.`,
    next: 'Remove it or close it, and try again.',
  }),
  'no-plan': () => ({
    what: 'No seats were found in this file.',
    next: 'A list needs a header row, such as Section, Row, Seat. A grid needs one cell for each seat.',
  }),
  'no-circles': () => ({
    what: 'No seats were found in this drawing.',
    next: 'Draw one circle for each seat, and save it as SVG again.',
  }),
  'too-many-seats': most => ({ what: `The file has more than ${seats(most)}.`, next: onlyThePlan }),
  'too-many-zones': most => ({
    what: `The file has more than ${count(most)} price zones.`,
    next: 'Check the zone or category column.',
  }),
}

/** Importing and exporting a hall's plan. */
export const planFilesText = {
  /** Default names for anything the file does not name. */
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
    drawing: 'Spreadsheet grid',
    svg: 'SVG drawing',
  } satisfies Record<PlanFile['form'], string>,
  title: 'Import a plan',
  invitation: 'Drop a file here, or paste cells from a spreadsheet',
  nothingChanges: 'You can preview the plan before anything changes.',
  choose: 'Choose a file',
  chooseAnother: 'Another file',
  pasted: 'Pasted cells',
  kinds: {
    list: { name: 'A list', how: 'One line for each seat, row or block. CSV, Excel or OpenDocument.' },
    drawing: { name: 'A spreadsheet grid', how: 'One cell for each seat. Blank cells are aisles.' },
    svg: { name: 'An SVG drawing', how: 'One circle for each seat.' },
    pretix: { name: 'A pretix plan', how: 'The JSON file from the pretix seating editor.' },
  },
  template: 'Save a template',
  found: (seatCount: number, sectionCount: number) => `${seats(seatCount)} in ${sections(sectionCount)}`,
  standing: (n: number) => counted(n, 'standing place'),
  compared: (kept: number, added: number, gone: number) =>
    `Compared with the current plan, ${seats(kept)} ${are(kept)} kept, ${count(gone)} ${are(gone)} removed and ${count(added)} ${are(added)} new.`,
  unanswered: (n: number) => `${counted(n, 'question')} ${isOne(n) ? 'needs' : 'need'} an answer.`,
  unread: (n: number) => `${counted(n, 'part')} of the file will not be imported.`,
  noQuestions: 'There are no questions about this file.',
  examples: (examples: readonly string[], isAll: boolean) => examples.join(' · ') + (isAll ? '' : '…'),
  rejected: (n: number) => `${count(n)} not imported`,
  inLine: (line: number | undefined, what: string) => (line ? `Line ${line}: ${what}` : what),
  more: (n: number) => `and ${count(n)} more`,
  take: 'Use this plan',
  cancel: 'Cancel',
  export: 'Export',
  asCsv: { name: 'CSV', how: 'The complete plan, which can be re-imported' },
  asPretix: { name: 'pretix JSON', how: 'Leaves out doors, tiers, holds and convertible wheelchair spaces' },
}

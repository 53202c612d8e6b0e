import { Refusal } from '#shared/contract/refusals'
import type { ImportRecord } from '#shared/imports/contract'
import type { State } from '../../gallery/state'

const path = '/manage/import'
const house = { timeZone: 'Europe/Dublin', currency: 'EUR', layouts: [] }
const record = { at: '2026-03-11T18:00:00.000Z', by: 'aoife', changed: 0 }
const imports: ImportRecord[] = [
  { ...record, importId: 'b', kind: 'gift-cards', fileName: 'karten.xlsx', made: 50, state: 'begun' },
  {
    ...record,
    importId: 'a',
    kind: 'customers',
    fileName: 'kunden.csv',
    made: 2_488,
    changed: 12,
    state: 'done',
  },
]
const none = { 'imports.list': { imports: [], house } }
const pastes = [
  'Code\tGuthaben\tAblauf\tKasse',
  '0004711\t25,00\t04/05/2029\t1',
  '4712\t12,40\t\t2',
  '8.1E+17\t50,00\t\t1',
].join('\n')

export const states: Record<string, State> = {
  'moving-in/full': { path, answers: { 'imports.list': { imports, house } }, shows: () => 'kunden.csv' },
  'moving-in/empty': { path, answers: none, shows: ({ importsText }) => importsText.earlier.none },
  'moving-in/trial': {
    path,
    pastes,
    answers: { ...none, 'imports.bring': { fates: ['new', 'same'] } },
    shows: ({ importsText }) => importsText.fates.same,
  },
  'moving-in/failing': {
    path,
    pastes,
    answers: { ...none, 'imports.bring': new Refusal('HOUSE_NOT_RAISED', {}) },
    shows: ({ refusalText }) => refusalText.HOUSE_NOT_RAISED({}).what,
  },
}

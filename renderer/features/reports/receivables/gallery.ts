import type { ReportValue } from '#shared/reports/value'
import type { GalleryState } from '../../../gallery/state'
import { refused } from '../../../gallery/troubles'

const path = '/reports/receivables'
const withRows = (rows: ReportValue[][]): Pick<GalleryState, 'path' | 'change'> => ({
  path,
  change: ({ reports }) => reports.splice(0, reports.length, { name: 'receivables', rows }),
})

export const receivableStates: Record<string, GalleryState> = {
  'reports/receivables': {
    ...withRows([
      ['a', 'Ardglen School', 'invoice', 'F01-I000001', '2026-11-08', 12, 468_00, 468_00],
      ['b', 'Mr Tansey', 'reservation', 'F02-000412', '2026-11-19', 1, 58_00, 58_00],
      ['c', 'Knockrea College', 'invoice', 'F01-I000002', '2026-11-25', null, 0, 62_00],
      [null, 'Ticketline', 'agency-sales', null, null, null, 0, 1_240_00],
    ]),
    shows: () => 'Ardglen School',
  },
  'reports/receivables-empty': {
    ...withRows([]),
    shows: ({ receivablesText }) => receivablesText.none.title,
  },
  'reports/receivables-failed': {
    path,
    answers: { 'reports.read': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
}

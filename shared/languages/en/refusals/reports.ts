import type { reportRefusals } from '../../../reports/refusals'
import type { RefusalTexts } from '../../sentence'

export const reportSentences: RefusalTexts<typeof reportRefusals> = {
  REPORTS_NOT_READY: () => ({
    what: 'The reports are not ready yet.',
    next: 'You can keep selling. Check again in a moment.',
  }),
  MONTH_NOT_OVER: () => ({
    what: 'This month is not over yet.',
    next: 'Close it after its last business day.',
  }),
  QUERY_FAILED: ({ detail }) => ({
    what: 'This query did not work.',
    next: detail,
  }),
}

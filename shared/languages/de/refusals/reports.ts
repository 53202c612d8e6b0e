import type { reportRefusals } from '../../../reports/refusals'
import type { RefusalTexts } from '../../sentence'
import { says } from './phrases'

export const reportSentences: RefusalTexts<typeof reportRefusals> = {
  REPORTS_NOT_READY: () =>
    says(
      'Die Berichte sind noch nicht bereit.',
      'Sie können weiter verkaufen. Sehen Sie gleich wieder nach.',
    ),
  MONTH_NOT_OVER: () =>
    says('Dieser Monat ist noch nicht vorbei.', 'Schließen Sie ihn nach seinem letzten Geschäftstag ab.'),
  QUERY_FAILED: ({ detail }) => says('Diese Abfrage ist gescheitert.', detail),
}

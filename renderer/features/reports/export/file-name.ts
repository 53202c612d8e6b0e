import type { FileEnding, FileName } from '#shared/base/saved-files'
import type { ReportName } from '#shared/reports/reports'
import { namePartOf } from '../../../ui/name-part'
import { exportText } from '../../../ui/text/later'
import { type Days, firstDay } from '../rules/days'

const text = exportText.tables

interface ReportFileDetails {
  name: ReportName
  /** Absent if the report shows the current state instead of a period. */
  days: Days | undefined
  /** The event, and any other filters on the report. */
  event?: string | undefined
  /** The day on which the report was run. */
  readOn: string
}

/**
 * A file name with the report's question and days:
 * `report-who-sells-how-much_2026-11-14_2026-11-20.csv`.
 */
export function fileNameOf({ name, event, days, readOn }: ReportFileDetails, ending: FileEnding): FileName {
  const question = text.reports[name].question
    .toLowerCase()
    .replace(/\P{L}+/gu, '-')
    .replace(/^-|-$/g, '')
  const when = days
    ? [...new Set([days.from === firstDay ? text.fileOfAll : days.from, days.until])]
    : [readOn]
  return `${[`${text.fileName}-${question}`, ...namePartOf(event), ...when].join('_')}.${ending}`
}

import type { ReportName } from '#shared/reports/reports'
import { Select } from '../../../ui/select'
import { booksText, runsText } from '../../../ui/text/later'
import { columnOf } from '../rules/table'

/** The heading of a report's column. */
export const figureName = (name: ReportName, key: string) => booksText.headings[columnOf(name, key).heading]

/** Chooses which column of a report a chart shows. */
export function FigureField<Key extends string>(props: {
  name: ReportName
  figures: readonly Key[]
  value: Key
  onValue(figure: NoInfer<Key>): void
}) {
  const { name, figures, ...chosen } = props
  const options = figures.map(value => ({ value, label: figureName(name, value) }))
  return (
    <div className="shrink-0 print:hidden">
      <Select label={runsText.figure} labelShown={false} size="small" options={options} {...chosen} />
    </div>
  )
}

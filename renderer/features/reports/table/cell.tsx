import { Link } from 'wouter'
import type { TableColumn } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import { classes } from '../../../ui/classes'
import { Meter } from '../../../ui/meter'
import { type ValueFormatContext, valueText } from '../rules/value-text'

export interface CellProps {
  column: TableColumn
  value: ReportValue
  told: ValueFormatContext
  /** The link target for the whole row. */
  href: string | undefined
  /** A label shown below a date, such as “Cancelled”. */
  mark?: string | undefined
}

/** On screen, text is truncated to the column width that the sizing row sets. In print, it wraps instead. */
const textLook = 'block truncate not-print:contain-inline-size print:whitespace-normal'

export function Cell({ column, value, told, href, mark }: CellProps) {
  const text = valueText(value, column.kind, told)
  if (href !== undefined)
    return (
      <Link
        href={href}
        dir="auto"
        title={text}
        // The link covers the whole row, so the row can be clicked anywhere or opened in a new tab.
        className={classes(
          column.kind === 'text' && textLook,
          'font-[550] outline-offset-0 after:absolute after:inset-0 not-print:hover:text-accent',
        )}
      >
        {text}
      </Link>
    )
  if (mark)
    return (
      <span className="grid leading-none">
        {text} <span className="font-[550] text-meta text-warn">{mark}</span>
      </span>
    )
  if (column.kind === 'share')
    return (
      <span className="flex items-center justify-end gap-2.5">
        <Meter share={Number(value)} className="w-12 narrow:hidden print:hidden" />
        <span className="w-10">{text}</span>
      </span>
    )
  // Refund columns are mostly zero: a faint dash lets the other amounts stand out.
  if (column.kind === 'money' && value === 0) return <span className="text-ink-faint">–</span>
  return (
    <span dir="auto" {...(column.kind === 'text' && { title: text, className: textLook })}>
      {text}
    </span>
  )
}

import type { DocumentLine, DocumentSection } from '#shared/drawers/paper/index'
import { Card } from '../../../ui/card'
import { classes } from '../../../ui/classes'

const looks: Record<NonNullable<DocumentLine['look']>, string> = {
  head: 'pt-2 text-label',
  sum: 'border-line not-first:border-t text-panel',
  text: 'text-ink-soft',
  code: 'font-mono text-ink-soft text-meta',
}

/** A report section with a label, count and amount on each line. */
export function Figures({ title, lines }: DocumentSection) {
  return (
    <Card title={title} className="break-inside-avoid">
      <ul className="px-4 py-2">
        {lines.map(({ label, count, value, look }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two lines may be the same, and none ever moves
          <li key={at} className={classes('flex gap-3 py-1', look && looks[look])}>
            <span className="wrap-anywhere min-w-0 grow">{label}</span>
            {count && <span className="figures text-ink-soft">{count}</span>}
            {value && (
              <span className="figures wrap-anywhere max-w-2/3 shrink-0 min-w-20 text-right">{value}</span>
            )}
          </li>
        ))}
      </ul>
    </Card>
  )
}

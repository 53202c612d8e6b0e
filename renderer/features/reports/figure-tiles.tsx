import { classes } from '../../ui/classes'
import { reportsText } from '../../ui/text/later'
import { FigureName } from './figure-name'

/** A page's headline figures, side by side. */
export function FigureTiles(props: {
  tiles: readonly { name: string; value: string; note?: string | false; isBad?: boolean }[]
}) {
  return (
    <dl
      aria-label={reportsText.keyFigures}
      className="grid shrink-0 auto-cols-fr grid-flow-col divide-x divide-line rounded-card border border-line bg-surface shadow-raised print:shadow-none"
    >
      {props.tiles.map(({ name, value, note, isBad }) => (
        <div key={name} className="px-4 py-2.5">
          <dt className="text-ink-soft text-meta">
            <FigureName name={name} />
          </dt>
          <dd className={classes('whitespace-nowrap text-figure narrow:text-title', isBad && 'text-danger')}>
            {value}
          </dd>
          {note && <dd className="text-ink-soft text-meta">{note}</dd>}
        </div>
      ))}
    </dl>
  )
}

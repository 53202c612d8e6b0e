import { Card } from './card'
import { classes } from './classes'

/** A few figures side by side, at the head of a page. */
export function Tiles({ tiles }: { tiles: readonly { name: string; value: string; isBad?: boolean }[] }) {
  return (
    <div className="grid auto-cols-fr grid-flow-col gap-3">
      {tiles.map(({ name, value, isBad }) => (
        <Card key={name} className="px-4 py-3 print:shadow-none">
          <dl className="grid grow content-between">
            <dt className="text-ink-soft text-meta">{name}</dt>
            <dd
              className={classes(
                'figures whitespace-nowrap text-figure narrow:text-title',
                isBad && 'text-danger',
              )}
            >
              {value}
            </dd>
          </dl>
        </Card>
      ))}
    </div>
  )
}

import { Popover } from '@base-ui/react/popover'
import { ChevronDown } from 'lucide-react'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { overviewText } from '../../../ui/text/later'
import { ProductionField } from '../filter/production-field'
import { useChoices } from '../filter/use-choices'
import { type ProductionRun, runsBefore } from '../production/runs'
import type { Upcoming } from './use-upcoming'

const text = overviewText.upcoming

interface ComparisonPickerProps {
  run: ProductionRun
  upcoming: Upcoming
}

/** Shows which production a run is compared with, and lets the manager choose another. */
export function ComparisonPicker({ run, upcoming }: ComparisonPickerProps) {
  const other = upcoming.runs.find(({ productionId }) => productionId === upcoming.against[run.productionId])
  if (runsBefore(upcoming.runs, run).length === 0) return text.isFirst
  const name = other ? `${other.name} (${other.firstNight.slice(0, 4)})` : text.choose
  return (
    <Popover.Root>
      <Popover.Trigger
        title={name}
        className="relative flex h-7 max-w-full items-center gap-1 outline-offset-0 hover:text-accent"
      >
        <span className="truncate">{name}</span>
        <ChevronDown size={13} aria-hidden className="shrink-0 print:hidden" />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={4} className="z-20">
          <Popover.Popup className={classes(floatingLook, 'grid w-80 justify-items-start gap-2 p-4')}>
            <ComparisonForm {...{ run, upcoming }} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

function ComparisonForm({ run, upcoming: { runs, against, chosen, choose } }: ComparisonPickerProps) {
  const earlier = new Set(runsBefore(runs, run).map(({ productionId }) => productionId))
  const { productions } = useChoices()
  return (
    <>
      <Popover.Title className="text-label">{text.compare(run.name)}</Popover.Title>
      <ProductionField
        label={text.against}
        none={text.noComparison}
        productions={productions.filter(({ productionId }) => earlier.has(productionId))}
        productionId={against[run.productionId]}
        onProduction={(otherId = '') => choose(run.productionId, otherId)}
      />
      <p className="text-ink-faint text-meta">{text.remembered}</p>
      {run.productionId in chosen && (
        <Button onClick={() => choose(run.productionId, undefined)}>{text.useProposed}</Button>
      )}
    </>
  )
}

import { Popover } from '@base-ui/react/popover'
import { Armchair } from 'lucide-react'
import { useState } from 'react'
import { useTill } from '../../../sale/page-till'
import type { InventoryFacts } from '../../../stores/inventory'
import { useSelling } from '../../../stores/use-selling'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { Kbd } from '../../../ui/kbd'
import { counterText } from '../../../ui/text'
import type { EventSelection } from '../choice'
import { keyOf } from '../keys/keys'
import { BestGroups } from './best-groups'

/** Offers the best groups of seats in the chosen price zone, with the reasons for each. Clicking a group holds its seats. */
export function BestSeats({ choice }: { choice: EventSelection<InventoryFacts> }) {
  const [isOpen, setOpen] = useState(false)
  const canSell = useSelling().is === 'possible'
  const saleIsOpen = useTill(state => state.sale.step === 'open')
  if (choice.chosen?.type.sells.by !== 'zones') return null
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger
        disabled={!canSell || !saleIsOpen || choice.chosen.whyNot !== undefined}
        className="absolute top-full right-3 z-5 narrow:relative narrow:top-0 narrow:right-0 inline-flex h-7 any-pointer-coarse:h-11 items-center gap-1.5 rounded-control border border-line-strong bg-surface px-2 text-label enabled:hover:bg-hover disabled:text-ink-off"
      >
        <Armchair size={15} aria-hidden />
        <span className="narrow:sr-only">{counterText.bestSeats}</span>
        <Kbd tip="below">{keyOf('best')}</Kbd>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner side="bottom" align="end" sideOffset={6} className="z-20">
          <Popover.Popup
            aria-label={counterText.bestSeats}
            // The next Enter must complete the sale, not reopen this popup.
            finalFocus={false}
            className={classes(floatingLook, 'w-88 overflow-hidden')}
          >
            <BestGroups chosen={choice.chosen} onTaken={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

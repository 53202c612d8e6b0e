import type { InventoryFacts } from '../../../stores/inventory'
import { Kbd } from '../../../ui/kbd'
import { counterText } from '../../../ui/text'
import { useChoice } from '../choice'
import { TicketTypeCard } from './ticket-type-card'

/** A general admission event's ticket types, with the availability of each. */
export function TicketTypes({ inventory }: { inventory: InventoryFacts }) {
  const { offers, chosen } = useChoice(inventory)
  return (
    <>
      <div className="mx-auto flex h-11 w-full max-w-306 shrink-0 items-center justify-between px-4">
        <h2 className="text-ink-soft text-label">{counterText.ticketTypes}</h2>
        <p className="flex items-center gap-1 text-ink-faint text-meta">
          <Kbd>{counterText.keys.up}</Kbd>
          <Kbd>{counterText.keys.down}</Kbd>
          {counterText.chooseRow}
        </p>
      </div>
      <div className="min-h-0 grow overflow-y-auto px-3 pb-3">
        <ul className="mx-auto grid max-w-300 gap-2">
          {offers.map(offer => (
            <TicketTypeCard
              key={offer.type.type}
              inventory={inventory}
              offer={offer}
              isChosen={offer.type.type === chosen?.type.type}
            />
          ))}
        </ul>
      </div>
    </>
  )
}

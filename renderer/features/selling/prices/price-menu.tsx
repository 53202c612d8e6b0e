import { Menu } from '@base-ui/react/menu'
import { Check } from 'lucide-react'
import type { Price } from '#shared/events/event'
import type { TicketLine } from '#shared/orders/order'
import { MenuPanel, menuItemLook } from '../../../ui/menu'
import { counterText, formatMoney, named } from '../../../ui/text'
import { retypeLine } from '../acts'
import { PriceName, priceLook } from './price-name'
import { priceInWords } from './price-words'

/** The prices available for a seat in the basket. */
export function PriceMenu(props: {
  seat: TicketLine
  prices: readonly Price[]
  currency: string
  disabled: boolean
}) {
  const { seat, prices, currency, disabled } = props
  return (
    <Menu.Root>
      <Menu.Trigger
        disabled={disabled}
        aria-label={counterText.retype(named(seat.placeLabel), named(seat.priceName))}
        className={priceLook}
      >
        <PriceName name={named(seat.priceName)} />
      </Menu.Trigger>
      <MenuPanel>
        <Menu.RadioGroup value={seat.priceType} className="max-h-80 overflow-y-auto">
          {prices.map(({ priceType, priceMinor, ...price }) => (
            <Menu.RadioItem
              key={priceType}
              value={priceType}
              closeOnClick
              className={menuItemLook}
              onClick={() => retypeLine(seat, priceType)}
            >
              <Menu.RadioItemIndicator className="absolute left-2">
                <Check size={15} aria-hidden />
              </Menu.RadioItemIndicator>
              <span className="grow">{priceInWords(price)}</span>
              <span className="pl-4 text-ink-soft tabular-nums">
                {formatMoney(priceMinor, currency, 'short')}
              </span>
            </Menu.RadioItem>
          ))}
        </Menu.RadioGroup>
      </MenuPanel>
    </Menu.Root>
  )
}

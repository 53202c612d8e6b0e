import { useState } from 'react'
import type { HouseFacts } from '../../../stores/house'
import { priceKeyCount } from '../../../till/rules/offers'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { Kbd } from '../../../ui/kbd'
import { counterText, formatMoney, named } from '../../../ui/text'
import { pressPrice } from '../acts'
import type { Choice } from '../choice'
import { useDesk } from '../desk'
import { useOwnKeys } from '../tender/use-own-keys'

export const toggleMorePrices = () =>
  useDesk.setState(({ isMorePrices }) => ({ isMorePrices: !isMorePrices }))

/** The price types beyond F8. The cashier picks one with a digit, or with the arrow keys and Enter. */
export function MorePrices({ choice }: { choice: Choice<HouseFacts> }) {
  const more = choice.keys.slice(priceKeyCount)
  const [at, setAt] = useState(0)
  const take = (n: number) => {
    useDesk.setState({ isMorePrices: false })
    pressPrice(priceKeyCount + n, false)
  }
  const root = useOwnKeys({
    ...Object.fromEntries(more.slice(0, 9).map((_, n) => [String(n + 1), () => take(n)])),
    ArrowDown: () => setAt(Math.min(more.length - 1, at + 1)),
    ArrowUp: () => setAt(Math.max(0, at - 1)),
    Enter: () => take(at),
    Escape: toggleMorePrices,
  })
  return (
    <section
      ref={root}
      aria-label={counterText.otherPrices}
      className={classes(
        floatingLook,
        'absolute right-3 bottom-full z-10 mb-1 max-h-72 w-72 overflow-y-auto p-1.5',
      )}
    >
      {more.map(({ priceType, name }, n) => {
        const price = choice.chosen?.type.prices.find(own => own.priceType === priceType)
        return (
          <button
            key={priceType}
            type="button"
            aria-current={n === at || undefined}
            onPointerMove={() => setAt(n)}
            onClick={() => take(n)}
            className={classes(
              'flex h-11 w-full items-center gap-2.5 rounded-control px-2.5 text-left text-label',
              n === at && 'bg-accent-soft',
              !price && 'text-ink-off',
            )}
          >
            {n < 9 && <Kbd>{n + 1}</Kbd>}
            <span className="min-w-0 grow truncate">{named(name)}</span>
            <span className="tabular-nums">
              {price
                ? formatMoney(price.priceMinor, choice.house.event.currency, 'short')
                : counterText.noPrice}
            </span>
          </button>
        )
      })}
    </section>
  )
}

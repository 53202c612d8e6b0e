import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react'
import { answersTo } from '#shared/base/folded'
import { keysBeyond, type PriceKey, priceKeyCount } from '../../../sale/rules/offers'
import type { InventoryFacts } from '../../../stores/inventory'
import { classes } from '../../../ui/classes'
import { controlLook } from '../../../ui/field'
import { floatingLook } from '../../../ui/floating-look'
import { Kbd } from '../../../ui/kbd'
import { counterText, formatMoney, named } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { pressPrice } from '../acts'
import type { EventSelection } from '../choice'
import { useDesk } from '../desk'
import { priceInWords } from './price-words'

export const toggleMorePrices = () =>
  useDesk.setState(({ isMorePrices }) => ({ isMorePrices: !isMorePrices }))

/** The key that selects the price type at this index. During a search, digits are treated as part of the search text. */
function keyCap(index: number, isSearching: boolean): string | undefined {
  if (index < priceKeyCount) return `F${index + 1}`
  const digit = index - priceKeyCount + 1
  return isSearching || digit > 9 ? undefined : String(digit)
}

/**
 * The price types beyond F8. The cashier types the start of a name, or uses the arrow keys, and presses Enter. The first
 * nine also have a digit shortcut, which is the same for every event.
 */
export function MorePrices({ choice }: { choice: EventSelection<InventoryFacts> }) {
  const [text, setText] = useState('')
  const [at, setAt] = useState(0)
  const found =
    text === ''
      ? keysBeyond(choice.keys)
      : choice.keys.filter(key => key.isSold && answersTo(text, named(key.name)))
  const capOf = (key: PriceKey) => keyCap(choice.keys.indexOf(key), text !== '')
  const take = (key: PriceKey | undefined) => {
    if (!key) return
    useDesk.setState({ isMorePrices: false })
    pressPrice(choice.keys.indexOf(key), false)
  }
  const moveTo = (n: number) => {
    setAt(n)
    root.current?.querySelectorAll('button')[n]?.scrollIntoView({ block: 'nearest' })
  }
  const root = useOwnKeys({
    ArrowDown: () => moveTo(Math.min(found.length - 1, at + 1)),
    ArrowUp: () => moveTo(Math.max(0, at - 1)),
    Enter: () => take(found[at]),
    Escape: toggleMorePrices,
  })
  const field = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => field.current?.focus(), [])
  const takeByDigit = (event: KeyboardEvent) => {
    const key = /^\d$/.test(event.key) ? found.find(price => capOf(price) === event.key) : undefined
    if (key) event.preventDefault()
    take(key)
  }
  return (
    <section
      ref={root}
      aria-label={counterText.otherPrices}
      className={classes(
        floatingLook,
        'absolute right-3 bottom-full z-10 mb-1 grid w-80 grid-cols-1 gap-1 p-1.5',
      )}
    >
      <div className="max-h-66 overflow-y-auto">
        {found.map((key, n) => {
          const price = choice.chosen?.type.prices.find(price => price.priceType === key.priceType)
          return (
            <button
              key={key.priceType}
              type="button"
              aria-current={n === at || undefined}
              onPointerMove={() => setAt(n)}
              onClick={() => take(key)}
              className={classes(
                'flex h-11 w-full items-center gap-2.5 rounded-control px-2.5 text-left text-label',
                n === at && 'bg-accent-soft',
                !price && 'text-ink-off',
              )}
            >
              <span className="w-6 shrink-0">{capOf(key) && <Kbd>{capOf(key)}</Kbd>}</span>
              <span className="min-w-0 grow truncate">{priceInWords(price ?? key)}</span>
              <span className="tabular-nums">
                {price
                  ? formatMoney(price.priceMinor, choice.inventory.event.currency, 'short')
                  : counterText.noPrice}
              </span>
            </button>
          )
        })}
        {found.length === 0 && (
          <p role="status" className="px-2.5 py-3 text-ink-soft text-meta [overflow-wrap:anywhere]">
            {counterText.noPriceFound(text)}
          </p>
        )}
      </div>
      <input
        ref={field}
        value={text}
        aria-label={counterText.searchPrices}
        placeholder={counterText.searchPrices}
        autoComplete="off"
        spellCheck={false}
        onKeyDown={takeByDigit}
        onChange={event => {
          setText(event.target.value)
          moveTo(0)
        }}
        className={classes(controlLook, 'h-9')}
      />
    </section>
  )
}

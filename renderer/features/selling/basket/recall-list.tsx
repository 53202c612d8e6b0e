import { useEffect, useRef } from 'react'
import { navigate } from 'wouter/use-hash-location'
import { basketActs } from '../../../sale/page-till'
import { goodsInShort } from '../../../sale/rules/goods'
import { useAside } from '../../../stores/aside'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { performanceName, timeOfDay } from '../../../ui/dates'
import { useHelpTopic } from '../../../ui/help-topic'
import { counterTaskPath } from '../../../ui/paths'
import { basketText, counterText, formatMoney, named } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { closeTool } from './basket-tool'
import { useFoundBasket } from './found-basket'

/** Baskets parked at any till. The arrow keys move through them, and Enter recalls one. */
export function RecallList() {
  useHelpTopic('counter/selling#park-a-basket')
  const baskets = useAside(state => state.baskets)
  const timeZone = useTimeZone()
  const list = useRef<HTMLUListElement>(null)
  const { state, busy, run } = useFormAction(async (from: { terminalId: string; basketId: string }) => {
    const first = (await basketActs.recall(from))?.lines[0]
    if (first) navigate(counterTaskPath(first.eventId), { replace: true })
    closeTool()
  })
  const walk = (by: 1 | -1) => {
    const buttons = [...(list.current?.querySelectorAll('button') ?? [])]
    const at = buttons.indexOf(document.activeElement as HTMLButtonElement)
    buttons[Math.min(Math.max(at + by, 0), buttons.length - 1)]?.focus()
  }
  const foundId = useFoundBasket(state => state.basketId)
  const isEmpty = baskets.length === 0
  // The first basket may arrive a moment after the list opens.
  useEffect(() => {
    const at = useAside.getState().baskets.findIndex(({ basketId }) => basketId === foundId)
    if (!isEmpty) list.current?.querySelectorAll('button')[Math.max(0, at)]?.focus()
  }, [isEmpty, foundId])
  const root = useOwnKeys({ Escape: closeTool, ArrowDown: () => walk(1), ArrowUp: () => walk(-1) })
  return (
    <section ref={root} aria-label={basketText.recallTitle} className="grid content-start">
      <header className="flex h-11 items-center justify-between px-4">
        <h2 className="text-panel">{basketText.recallTitle}</h2>
        <Button kind="quiet" size="small" keys={counterText.keys.escape} onClick={closeTool}>
          {basketText.cancel}
        </Button>
      </header>
      {state.status === 'failed' && (
        <p role="alert" className="bg-danger-soft px-4 py-2 text-danger text-meta">
          {failureSentence(state.failure).what} {failureSentence(state.failure).next}
        </p>
      )}
      {isEmpty && <p className="px-4 py-2 text-ink-faint">{basketText.recallNone}</p>}
      {baskets.some(({ isOfDeadTill }) => isOfDeadTill) && (
        <p className="bg-warn-soft px-4 py-2 text-meta text-warn">{basketText.ofDeadTill}</p>
      )}
      <ul ref={list} className="grid">
        {baskets.map(
          ({
            terminalId,
            basketId,
            customerName = '',
            openUntil,
            places,
            seasons = [],
            goods,
            vouchers = [],
            totalMinor,
            currency,
          }) => (
            <li key={basketId} className="border-line border-t">
              <button
                type="button"
                disabled={busy}
                aria-label={basketText.recallOne(customerName)}
                onClick={() => void run({ terminalId, basketId })}
                className="grid min-h-11 w-full grid-cols-[minmax(0,1fr)_auto] items-center gap-x-3 px-4 py-1.5 text-left hover:bg-hover focus-visible:-outline-offset-2"
              >
                <span className="truncate text-label">{customerName}</span>
                <span className="text-right text-label tabular-nums">
                  {formatMoney(totalMinor, currency)} {vouchers.length > 0 && basketText.lessVoucher}
                </span>
                <span className="truncate text-ink-faint text-meta">
                  {places
                    .map(
                      ({ count, ticketName, ...of }) =>
                        `${count} × ${performanceName(of, timeZone)}, ${named(ticketName)}`,
                    )
                    .concat(
                      seasons.map(({ count, name }) => `${count} × ${named(name)}`),
                      goods ? goodsInShort(goods) : [],
                    )
                    .join('; ')}
                </span>
                <span className="text-right text-ink-faint text-meta">
                  {basketText.at(terminalId, timeOfDay(openUntil, timeZone))}
                </span>
              </button>
            </li>
          ),
        )}
      </ul>
    </section>
  )
}

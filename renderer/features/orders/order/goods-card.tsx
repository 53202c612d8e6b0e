import { keptGoods } from '#shared/codes/goods'
import type { Order } from '#shared/orders/order'
import { hasValidTickets } from '#shared/orders/order-states'
import { goodsName } from '../../../sale/rules/goods'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { Money } from '../../../ui/money'
import { ordersText } from '../../../ui/text/later'

/** The order's merchandise and gift cards. Remaining items can be ticked for a refund, and are identified by position. */
export function GoodsCard(props: {
  order: Order
  chosen: readonly number[]
  /** Undefined if there is nothing to select. */
  onChosen: ((chosen: number[]) => void) | undefined
}) {
  const { order, chosen, onChosen } = props
  if (!order.goods) return null
  const kept = keptGoods(order)
  const hasBoxes = hasValidTickets(order) && onChosen
  const Row = hasBoxes ? 'label' : 'div'
  return (
    <Card title={ordersText.goods} className="shrink-0 overflow-hidden">
      <ul className="divide-y divide-line">
        {order.goods.map((line, n) => {
          const isKept = kept.includes(line)
          const look = classes('text-label', !isKept && 'text-ink-faint line-through')
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a piece is known by its position
            <li key={n}>
              <Row className="flex h-11 items-center gap-x-3 px-4">
                <span className={classes('min-w-0 grow truncate', look)}>
                  {goodsName(line)}
                  <span className="select-text pl-2 font-mono font-normal text-ink-faint text-meta">
                    {line.code}
                  </span>
                </span>
                {!isKept && <Tag>{ordersText.gone[line.returnedIn ? 'refunded' : 'let-go']}</Tag>}
                <span className={look}>
                  <Money minor={line.priceMinor} currency={order.currency} />
                </span>
                {hasBoxes && (
                  <input
                    type="checkbox"
                    aria-label={ordersText.choose(goodsName(line))}
                    disabled={!isKept}
                    checked={chosen.includes(n)}
                    onChange={() =>
                      onChosen(chosen.includes(n) ? chosen.filter(index => index !== n) : [...chosen, n])
                    }
                    className="size-4 shrink-0 accent-accent-fill disabled:invisible"
                  />
                )}
              </Row>
            </li>
          )
        })}
      </ul>
    </Card>
  )
}

import { hasDonation, keptGoods } from '#shared/codes/goods'
import { keptLines } from '#shared/orders/order-rules'
import { Button } from '../../../ui/button'
import { ordersText } from '../../../ui/text/later'
import type { ActFormProps } from './act-form-props'
import { Form } from './form'

/** Shown before the form for an action that needs a selection of tickets. Digits select tickets until Enter is pressed. */
export function ChooseFirst(props: ActFormProps & { title: string; onChooseAll(): void; onChosen(): void }) {
  const { view, chosen, chosenGoods, title, onChooseAll, onChosen, onLeave } = props
  const goods = keptGoods(view.order)
  const keepsDonation =
    hasDonation({ goods }) &&
    (keptLines(view.order).length > 0 || goods.some(({ kind }) => kind !== 'donation'))
  return (
    <Form
      title={title}
      confirm={ordersText.goOn}
      busy={false}
      disabled={chosen.length + chosenGoods.length === 0}
      onConfirm={onChosen}
      onLeave={onLeave}
    >
      <p className="text-ink-soft">
        {view.order.goods && view.order.status === 'sold' ? ordersText.nothingChosen : ordersText.noneChosen}
      </p>
      <Button size="touch" keys="0" onClick={onChooseAll}>
        {goods.length > 0 && view.order.status === 'sold'
          ? keepsDonation
            ? ordersText.allButDonation
            : ordersText.everything
          : ordersText.allOf(keptLines(view.order).length)}
      </Button>
    </Form>
  )
}

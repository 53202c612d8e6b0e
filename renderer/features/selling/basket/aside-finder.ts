import { answersTo } from '#shared/base/folded'
import { useBasketTool } from '../../../sale/basket-tool'
import { useAside } from '../../../stores/aside'
import { timeZoneNow } from '../../../stores/terminal'
import { performanceName } from '../../../ui/dates'
import { type Finder, mostOfAKind } from '../../../ui/finder'
import { basketText, formatMoney } from '../../../ui/text'
import { carryOut } from '../keys/commands'
import { useFoundBasket } from './found-basket'

/** Opens the list of parked baskets with this basket selected. */
export function showParked(basketId: string): void {
  useFoundBasket.setState({ basketId })
  if (useBasketTool.getState().tool !== 'recall') carryOut({ does: 'recall', key: '', at: 0 })
}

/** Finds parked baskets by name. Enter shows the basket in the list, and a second Enter recalls it. */
export const basketsAside: Finder['find'] = async text =>
  useAside
    .getState()
    .baskets.filter(({ customerName = '' }) => answersTo(text, customerName))
    .slice(0, mostOfAKind)
    .map(({ basketId, customerName = '', places, seasons = [], vouchers = [], totalMinor, currency }) => ({
      id: basketId,
      title: customerName,
      detail: [
        ...seasons.map(({ name }) => name),
        ...new Set(places.map(place => performanceName(place, timeZoneNow()))),
      ].join(' · '),
      aside:
        `${formatMoney(totalMinor, currency)} ${vouchers.length > 0 ? basketText.lessVoucher : ''}`.trim(),
      path: '/counter',
      onOpened: () => showParked(basketId),
    }))

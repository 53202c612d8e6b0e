import { currentBasket, currentBill, notify, places, useNotice, useTill } from '../../sale/page-till'
import { letGoNotice } from '../../sale/rules/notices'
import { answersQuestion } from '../../ui/one-press'
import { chooseUsual, currentChoice } from './choice'
import { useDesk } from './desk'

let isLetGo: Promise<boolean> | undefined

/** Empties the basket and offers to hold its contents again, in case the cashier emptied it by accident. */
export function letGo(): void {
  const lines = currentBasket()?.lines ?? []
  const { picks, goods, vouchers, buyer } = useTill.getState()
  const released = places.releaseAll()
  if (lines.length + picks.length + goods.length === 0) return
  // A double press must not dismiss the offer.
  answersQuestion()
  useDesk.setState({ group: undefined })
  isLetGo = released.then(() => {
    // The basket is not released while its sale is in flight.
    const isReleased = !useNotice.getState().notice && currentBill().itemCount === 0
    if (isReleased) {
      const eventId = currentChoice()?.inventory.event.eventId
      chooseUsual([...lines, ...picks].filter(one => one.eventId === eventId).map(one => one.ticketType))
      notify(letGoNotice(lines, { picks, goods, vouchers, buyer }))
    }
    isLetGo = undefined
    return isReleased
  })
}

/**
 * While a basket is being released, returns a promise of whether the release succeeded. Later key presses apply to the
 * next basket.
 */
export const lettingGo = (): Promise<boolean> | undefined => isLetGo

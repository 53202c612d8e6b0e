import { currentBasket, useTill } from '../../../sale/page-till'

/** The event of this window's first ticket, whether held or only picked. */
export const eventOfSale = (): string | undefined =>
  (currentBasket()?.lines[0] ?? useTill.getState().picks[0])?.eventId

import { currentBasket, useTill } from '../../../sale/page-till'

/** The event that this window's first ticket is for, whether the ticket is held or only picked. */
export const eventOfSale = (): string | undefined =>
  (currentBasket()?.lines[0] ?? useTill.getState().picks[0])?.eventId

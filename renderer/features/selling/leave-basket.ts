import { basketActs, useTill } from '../../sale/page-till'
import { closingText } from '../../ui/text'

/** Puts this window's held places aside, where any other window finds them. If that fails, they end with their hold. */
export async function leaveBasket(): Promise<void> {
  if (useTill.getState().basketId === undefined) return
  await basketActs.putAside(closingText.closedWindow).catch(() => {})
}

import { basketActs, useTill } from '../../sale/page-till'
import { closingText } from '../../ui/text'

/**
 * Parks this window's held places so that any other window can recall them. If parking fails, the places are released
 * when the hold expires.
 */
export async function leaveBasket(): Promise<void> {
  if (useTill.getState().basketId === undefined) return
  await basketActs.putAside(closingText.closedWindow).catch(() => {})
}

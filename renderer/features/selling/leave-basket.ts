import { basketActs, useTill } from '../../sale/page-till'
import { closingText } from '../../ui/text'

/** Parks this window's held places for any other window to recall. If that fails, they are released when the hold expires. */
export async function leaveBasket(): Promise<void> {
  if (useTill.getState().basketId === undefined) return
  await basketActs.putAside(closingText.closedWindow).catch(() => {})
}

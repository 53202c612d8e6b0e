import { terminal } from '../../transport'
import { foundOrderPath, ordersFoundPath } from '../../ui/paths'
import { appText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'

/** Where a scanned code leads, or the sentence for one that leads nowhere. */
export type Opened = { path: string } | { says: string }

/** How much of a code a message shows: a signed code is long, and its beginning identifies it. */
const toldCharacters = 24

/** Looks up what a code belongs to: the order of a ticket or a receipt. */
export async function openScan(code: string): Promise<Opened> {
  const told = code.length > toldCharacters ? `${code.slice(0, toldCharacters)}…` : code
  try {
    const { rows, next } = await terminal.orders.find({ of: { by: 'text', text: code } })
    const [row, another] = rows
    if (!row) return { says: appText.scans.opensNothing(told) }
    return { path: another || next ? ordersFoundPath(code) : foundOrderPath(row, code) }
  } catch (failure) {
    return { says: appText.scans.failed(told, failureSentence(failure).what) }
  }
}

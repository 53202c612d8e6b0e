import { flushSync } from 'react-dom'
import { whyOver } from '#shared/codes/gift-end'
import { possibleNow } from '../../features/selling/keys/commands'
import { keyOf } from '../../features/selling/keys/keys'
import { terminal } from '../../transport'
import { venueNow } from '../../ui/dates'
import { foundOrderPath } from '../../ui/paths'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { appText, formatMoney, refusalText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { fill, isUnknownCard } from './fields'
import { guess, type Recognised, recognise } from './recognise'

/** The path that a scanned code opens, or a message if it opens nothing. */
type ScanDestination = { path: string } | { says: string }

/** The number of characters of a code to show in a message. A signed code is long, and its beginning is enough to identify it. */
const toldCharacters = 24
const told = (code: string) => (code.length > toldCharacters ? `${code.slice(0, toldCharacters)}…` : code)

/** Passes a scan to the focused field if the field accepts it. Otherwise looks up what the code belongs to. */
export async function openScan(scan: ScannerBurst): Promise<ScanDestination | 'filled'> {
  try {
    const recognised = await recognise(scan)
    const { ticket } = recognised
    const isFilled =
      (await fill(recognised)) || (ticket && (await fill(ticket))) || (await usedInSale(recognised))
    if (isFilled) return 'filled'
    return isUnknownCard(recognised)
      ? { says: appText.scans.noCard(told(recognised.code)) }
      : await open(ticket ?? recognised)
  } catch (failure) {
    return { says: appText.scans.failed(told(guess(scan).code), failureSentence(failure).what) }
  }
}

/** During a sale or an order payment, applies a scanned gift card or voucher as if the cashier had pressed its shortcut first. */
async function usedInSale(scanned: Recognised): Promise<boolean> {
  const isAtCounter = location.hash.startsWith('#/counter')
  const key = isAtCounter && possibleNow().find(({ row }) => row.does === scanned.is)
  const button = document.querySelector<HTMLElement>(
    `[data-takes-money] [aria-keyshortcuts="${keyOf('gift')}"]`,
  )
  if (key) flushSync(key.run)
  else if (scanned.is === 'gift' && button) flushSync(() => button.click())
  else return false
  return fill(scanned)
}

async function open({ is, code }: Recognised): Promise<ScanDestination> {
  const text = appText.scans
  switch (is) {
    case 'order': {
      const { rows, missing = [] } = await terminal.orders.find({ of: { by: 'text', text: code } })
      const valid = rows.filter(row => row.matched === 'code' && row.status !== 'released')
      if (valid.length > 1) return { says: text.severalOrders(told(code)) }
      const [row] = [...valid, ...rows, ...missing]
      return row ? { path: foundOrderPath(row, code) } : { says: text.opensNothing(told(code)) }
    }
    case 'gift': {
      const gift = await terminal.codes.gift({ code })
      const reason = whyOver(gift, venueNow())
      if (reason || gift.balanceMinor === 0)
        return { says: refusalText.GIFT_TOO_LOW({ ...gift, reason }).what }
      return { says: text.gift(formatMoney(gift.balanceMinor, gift.currency)) }
    }
    case 'voucher':
    case 'product':
      return { says: text[is](told(code)) }
    case 'test':
    case 'part':
    case 'several':
      return { says: text[is] }
    default:
      return { says: text.opensNothing(told(code)) }
  }
}

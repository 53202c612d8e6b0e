import { Gift } from 'lucide-react'
import { memo } from 'react'
import { useBill } from '../../../sale/page-till'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { basketText } from '../../../ui/text'
import { toggleTool } from '../basket/basket-tool'
import { useDesk } from '../desk'
import { keyOf } from '../keys/keys'
import { changeToKeep, keepChange } from './acts'

/** Opens the list of merchandise and gift cards, if the venue can sell them. */
export const GoodsButton = memo(function GoodsButton() {
  if (!useTerminal(state => state.welcome?.goods?.isRaised)) return null
  return (
    <Button
      kind="quiet"
      size="tight"
      icon={<Gift size={16} aria-hidden />}
      keys={keyOf('goods')}
      keyTip="right"
      onClick={() => toggleTool('goods')}
    >
      {basketText.goods.title}
    </Button>
  )
})

/** Asks for a donation, or offers to donate the change when the typed cash exceeds the total. */
export function DonationButton() {
  const bill = useBill()
  const hasChange = useDesk(({ typed }) => changeToKeep(typed, bill) > 0)
  if (!useTerminal(state => state.welcome?.goods?.takesDonations)) return null
  return (
    <Button
      kind="quiet"
      size="tight"
      keys={keyOf('donation')}
      keyTip={bill.ticketCount > 0 ? 'below' : 'right'}
      onClick={keepChange}
    >
      {basketText.goods[hasChange ? 'keepChange' : 'donation']}
    </Button>
  )
}

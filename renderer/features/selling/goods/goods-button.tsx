import { Gift } from 'lucide-react'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { basketText } from '../../../ui/text'
import { toggleTool } from '../basket/basket-tool'
import { keyOf } from '../keys/keys'

/** Opens the list of merchandise and gift cards, if the venue can sell them. */
export function GoodsButton() {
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
}

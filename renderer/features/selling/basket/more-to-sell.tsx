import { navigate } from 'wouter/use-hash-location'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { seasonTicketPath } from '../../../ui/paths'
import { basketText, counterText } from '../../../ui/text'
import { keepChange } from '../goods/acts'
import { keyOf } from '../keys/keys'

/**
 * Season ticket and donation buttons, shown while the basket is empty. In a short window they appear only in the
 * merchandise list.
 */
export function MoreToSell() {
  if (!useTerminal(state => state.welcome?.goods?.takesDonations)) return null
  return (
    <div className="grid justify-items-center gap-1.5 low:hidden">
      <Button kind="quiet" size="small" keys={keyOf('season')} onClick={() => navigate(seasonTicketPath)}>
        {counterText.commands.season}
      </Button>
      <Button kind="quiet" size="small" keys={keyOf('donation')} onClick={keepChange}>
        {basketText.goods.donation}
      </Button>
    </div>
  )
}

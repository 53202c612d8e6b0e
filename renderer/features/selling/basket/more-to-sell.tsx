import { navigate } from 'wouter/use-hash-location'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { seasonTicketPath } from '../../../ui/paths'
import { basketText, counterText } from '../../../ui/text'
import { keepChange } from '../goods/acts'
import { keyOf } from '../keys/keys'

/** At an empty basket: a season ticket, and a donation. A low window has them only among the articles. */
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

import { UserRound, X } from 'lucide-react'
import { memo } from 'react'
import { useBasketTool } from '../../../../sale/basket-tool'
import { useTill } from '../../../../sale/page-till'
import { Button, IconButton } from '../../../../ui/button'
import { Kbd } from '../../../../ui/kbd'
import { loadedBeside } from '../../../../ui/loaded-later'
import { buyerText } from '../../../../ui/text'
import { keyOf } from '../../keys/keys'
import { closeTool, toggleTool } from '../basket-tool'
import { PhoneSale } from '../phone-sale'
import { TicketLanguage } from '../ticket-language'

const BuyerSearch = loadedBeside('BuyerSearch', () => import('./buyer-search'))

/** The field for finding or creating the basket's buyer. A walk-up sale needs no buyer. */
export const BuyerField = memo(function BuyerField() {
  const buyer = useTill(state => state.buyer)
  const isOpen = useBasketTool(state => state.tool === 'buyer')
  if (isOpen) return <BuyerSearch onClose={closeTool} />
  return (
    <div className="flex min-h-7 shrink-0 items-center gap-2 border-line border-t pr-2 pl-4">
      <UserRound size={16} aria-hidden className="shrink-0 text-ink-faint" />
      {buyer ? (
        <>
          <span className="sr-only">{buyerText.buyer}</span>
          <button
            type="button"
            dir="auto"
            onClick={() => toggleTool('buyer')}
            className="line-clamp-2 min-w-0 grow wrap-anywhere rounded-key text-left text-label hover:underline"
          >
            {buyer.name}{' '}
            {buyer.taxExemption && (
              <span className="pl-1 font-semibold text-accent text-meta">{buyerText.taxExempt}</span>
            )}
            {buyer.accessNeeds && (
              <span title={buyer.accessNeeds} className="pl-1 font-semibold text-meta text-warn">
                {buyer.accessNeeds}
              </span>
            )}
          </button>
          <IconButton
            label={buyerText.remove(buyer.name)}
            size="small"
            onClick={() => useTill.setState({ buyer: undefined, language: undefined })}
          >
            <X size={16} aria-hidden />
          </IconButton>
        </>
      ) : (
        <button
          type="button"
          title={buyerText.walkUp}
          onClick={() => toggleTool('buyer')}
          className="relative rounded-key text-ink-soft text-label hover:text-ink hover:underline"
        >
          {buyerText.add} <Kbd tip="right">{keyOf('buyer')}</Kbd>
        </button>
      )}
      <PhoneSale />
      <TicketLanguage />
    </div>
  )
})

/** Shown while the basket is empty, so that the customer can be chosen before the tickets. */
export function BuyerButton() {
  if (useTill(state => state.buyer !== undefined)) return null
  return (
    <Button
      kind="quiet"
      size="small"
      icon={<UserRound size={16} aria-hidden />}
      keys={keyOf('buyer')}
      keyTip="right"
      onClick={() => toggleTool('buyer')}
    >
      {buyerText.add}
    </Button>
  )
}

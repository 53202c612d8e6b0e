import { ArchiveRestore, X } from 'lucide-react'
import { memo } from 'react'
import { addsGoods, useBasketTool } from '../../../sale/basket-tool'
import { quoting, useTill } from '../../../sale/page-till'
import { useAside } from '../../../stores/aside'
import { Button, IconButton } from '../../../ui/button'
import { loadedBeside } from '../../../ui/loaded-later'
import { basketText } from '../../../ui/text'
import { useExchangeNow } from '../exchange'
import { DonationButton } from '../goods/buttons'
import { keyOf } from '../keys/keys'
import { toggleTool } from './basket-tool'

const VoucherForm = loadedBeside('VoucherForm', () => import('./line-tools'))
const AsideForm = loadedBeside('AsideForm', () => import('./line-tools'))
const PriceForm = loadedBeside('PriceForm', () => import('./price-form'))
const HouseTool = loadedBeside('HouseTool', () => import('../house-seats/house-tool'))

/** The basket actions other than payment. */
export const BasketTools = memo(function BasketTools({ currency }: { currency: string }) {
  const tool = useBasketTool(state => state.tool)
  const vouchers = useTill(state => state.vouchers)
  // An exchange allows repricing (a better seat at the old price), but keeps the order's discounts.
  const isExchanging = useExchangeNow() !== undefined
  if (tool === 'buyer' || addsGoods(tool)) return null
  if (tool === 'voucher') return <VoucherForm />
  if (tool === 'aside') return <AsideForm />
  if (tool === 'house') return <HouseTool />
  if (tool === 'price') return <PriceForm currency={currency} />
  return (
    <div className="grid gap-1 border-line border-t px-1.5 py-0.5 low:py-0">
      {vouchers.length > 0 && (
        <ul className="flex flex-wrap gap-1.5 px-1">
          {vouchers.map(code => (
            <li
              key={code}
              className="flex h-7 max-w-full items-center rounded-control border border-ok-line bg-ok-soft pl-2 text-meta text-ok"
            >
              <span className="truncate">{code}</span>
              <IconButton
                label={basketText.removeVoucher(code)}
                size="small"
                onClick={() => void quoting.remove(code)}
              >
                <X size={14} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      <fieldset aria-label={basketText.tools} className="flex justify-between px-1">
        {!isExchanging && <ToolButton tool="voucher" keys={keyOf('voucher')} label={basketText.voucher} />}
        <ToolButton tool="price" keys={keyOf('reprice')} label={basketText.price.tool} />
        {!isExchanging && <DonationButton />}
        {!isExchanging && <ToolButton tool="aside" keys={keyOf('putAside')} label={basketText.putAside} />}
      </fieldset>
    </div>
  )
})

function ToolButton(props: { tool: Parameters<typeof toggleTool>[0]; keys: string; label: string }) {
  const { tool, keys, label } = props
  return (
    <Button kind="quiet" size="tight" keys={keys} keyTip="below" onClick={() => toggleTool(tool)}>
      {label}
    </Button>
  )
}

/** Shows the number of parked baskets across all tills, and opens the list. */
export function RecallButton() {
  const waiting = useAside(state => state.baskets.length)
  if (waiting === 0) return null
  return (
    <Button
      size="touch"
      icon={<ArchiveRestore size={16} aria-hidden />}
      keys={keyOf('recall')}
      keyTip="right"
      onClick={() => toggleTool('recall')}
    >
      {basketText.waiting(waiting)}
    </Button>
  )
}

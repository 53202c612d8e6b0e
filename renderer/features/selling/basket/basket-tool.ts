import { addsGoods, type BasketTool, useBasketTool } from '../../../sale/basket-tool'
import { currentBill, useExchange, useTill } from '../../../sale/page-till'
import { isTillInUse } from '../../../sale/till-store'
import { sellingNow } from '../../../stores/use-selling'
import { showPanel, useTender } from '../tender/tender-store'

/** Toggles a tool. A tool with nothing to act on stays closed. */
export function toggleTool(tool: BasketTool): void {
  const isOpen = useBasketTool.getState().tool === tool
  const { ticketCount, itemCount, exchange } = currentBill()
  const can = sellingNow().is === 'possible' && useTill.getState().sale.step === 'open'
  const hasUse =
    addsGoods(tool) || tool === 'buyer' ? !exchange : tool === 'recall' ? itemCount === 0 : ticketCount > 0
  const opens = !isOpen && can && hasUse
  // One form at a time: an open payment form would hide the tool.
  if (opens) showPanel('notes')
  useBasketTool.setState({ tool: opens ? tool : undefined })
}

export function closeTool(): void {
  useBasketTool.setState({ tool: undefined })
}

useTender.subscribe(({ panel }, before) => {
  if (panel !== before.panel && panel !== 'notes') closeTool()
})

// Close the tool when the sale's step or the customer changes. A basket can only be recalled to an empty till.
useTill.subscribe((now, before) => {
  if (useBasketTool.getState().tool === 'recall' && isTillInUse(now) && !isTillInUse(before)) closeTool()
  if (now.sale.step !== before.sale.step || now.lastSale?.orderId !== before.lastSale?.orderId) closeTool()
})

// Close any open form when an exchange starts. Otherwise it could add items that the exchange's total does not include.
useExchange.subscribe(({ exchange }, before) => {
  if (exchange && !before.exchange) closeTool()
})

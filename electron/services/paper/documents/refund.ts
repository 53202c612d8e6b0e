import { amountOf } from '#shared/drawers/figures'
import { addedTaxesIn, feesIn, percentOf } from '#shared/orders/extras'
import { feesByName, feesOf } from '#shared/orders/fees'
import { type ExtraFlow, flowsOf, goodsFlowsOf, takenIn } from '#shared/orders/flows'
import type { Order } from '#shared/orders/order'
import { nameOn } from '#shared/orders/order-rules'
import { replacesFailed } from '#shared/orders/stripe-refunds'
import { taxOn } from '#shared/orders/taxes'
import { sum } from '#shared/orders/worth'
import { type BillDocument, common, uncountedItemsOf } from './bill'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** The extras that these flows returned, as positive amounts. */
const returnedExtras = (flows: readonly { extras?: ExtraFlow[] | undefined }[]) => ({
  extras: flows.flatMap(({ extras = [] }) =>
    extras.map(extra => ({ ...extra, amountMinor: 0 - extra.amountMinor })),
  ),
})

/**
 * A refund receipt, with the seats, amount, tax and a signature line.
 * @param receipt the receipt number; defaults to the order's last
 * @returns undefined if nothing was refunded
 */
export function refundPaper(order: Order, venue: DocumentVenue, receipt?: string): BillDocument | undefined {
  const { text, methodWords, methodLabel, formatMoney, named, shortDate, timeOfDay } = wordingOf(venue)
  const given = order.refunds
    .filter(refund => refund.receipt)
    .sort((one, other) => one.at.localeCompare(other.at))
  const last = given.findLast(refund => refund.receipt === (receipt ?? refund.receipt))
  if (!last?.receipt) return undefined
  const steps = new Set<string | undefined>(
    given.flatMap(refund => (refund.receipt === last.receipt ? refund.operationId : [])),
  )
  const isOfSteps = ({ operationId }: { operationId?: string | undefined }) => steps.has(operationId)
  const refunds = order.refunds.filter(isOfSteps)
  const flows = flowsOf(order).filter(isOfSteps)
  const lines = flows.flatMap(({ kind, line, quantity }) => (kind === 'refund' && quantity < 0 ? line : []))
  const goods = goodsFlowsOf(order).filter(isOfSteps)
  const returned = { lines, goods: goods.length > 0 ? goods.map(({ line }) => line) : undefined }
  const bill = common(
    {
      ...order,
      ...returned,
      status: 'sold',
      payments: [],
      refunds: refunds.flatMap(refund => (refund.receipt === last.receipt ? { ...refund, lines: [] } : [])),
    },
    venue,
  )

  const when = (at: string) => `${shortDate(at)}, ${timeOfDay(at)}`
  const exchanged = (order.exchanges ?? [])
    .filter(isOfSteps)
    .flatMap(exchange => [
      ...uncountedItemsOf(order, exchange.from, text.givenInExchange(when(exchange.at)), venue),
      ...uncountedItemsOf(order, takenIn(order, exchange), text.receivedInstead, venue),
    ])
  const money = (minor: number) => formatMoney(minor, order.currency)
  const listedMinor = sum([...lines, ...(returned.goods ?? [])].map(({ priceMinor }) => priceMinor))
  const backMinor = amountOf(refunds)
  const paysFeesBack = flows.some(
    ({ kind, worth, extras }) => kind === 'refund' && worth.feeMinor < 0 && !extras,
  )
  const fees = feesByName([
    ...(paysFeesBack ? feesOf({ lines: lines.filter(({ extras }) => !extras), fees: order.fees }) : []),
    ...(lines.length > 0 ? feesIn(returnedExtras(flows)) : []),
  ])
  // The card portion is confirmed later and has its own receipt. The tax appears on the step's first receipt.
  const elsewhereMinor = amountOf(refunds.filter(refund => refund.receipt !== last.receipt))
  const due = refunds.filter(({ status }) => status === 'due')
  const isFirst = given.find(isOfSteps)?.receipt === last.receipt
  // After an exchange for another date, the old tickets' tax is in the step that returned them.
  for (const { lostIn } of order.exchanges?.filter(isOfSteps) ?? [])
    if (lostIn) flows.push(...flowsOf(order).filter(flow => flow.operationId === lostIn))
  const taxes = new Map<string, number>()
  for (const { tax, taxMinor } of [
    ...flows.map(({ line, worth }) => ({ tax: taxOn(line, order), taxMinor: worth.taxMinor })),
    ...flows.flatMap(({ extras = [] }) =>
      extras.flatMap(fee => (fee.kind === 'fee' ? { tax: fee.tax, taxMinor: fee.includedMinor } : [])),
    ),
    ...goods.map(({ line, taxMinor }) => ({ tax: line.tax, taxMinor })),
  ]) {
    const name = tax && text.includes(named(tax.name), tax.basisPoints)
    if (name) taxes.set(name, (taxes.get(name) ?? 0) - taxMinor)
  }
  const added = addedTaxesIn({ lines: [returnedExtras([...flows, ...goods])] }).map(
    ({ name, rate, amountMinor }) => ({ name: text.addedTax(named(name), percentOf(rate)), amountMinor }),
  )
  // The refund of an exchange lists no prices to add the tax to.
  const onTop = listedMinor > 0 ? added : []
  if (listedMinor === 0)
    for (const { name, amountMinor } of added) taxes.set(text.includes(name), amountMinor)
  const creditMinor = amountOf(refunds.filter(refund => refund.reopens))
  const reopened = refunds.some(refund => replacesFailed(order, refund))
    ? text.refundFailed
    : text.creditTaken(methodWords.gift)
  const deductions = [
    { name: text.notRefunded, minor: listedMinor + amountOf([...fees, ...onTop]) + creditMinor - backMinor },
    { name: text.onOtherReceipt, minor: elsewhereMinor - amountOf(due) },
    ...due.map(refund => ({ name: text.stillDue(methodLabel(refund)), minor: refund.amountMinor })),
  ]
  const name = nameOn(order)
  const isDonated = last.method === 'donation'
  const included = isFirst ? [...taxes].map(([tax, minor]) => ({ name: tax, amount: money(minor) })) : []
  const amount = money(backMinor - elsewhereMinor)
  return {
    ...bill,
    items: [...bill.items, ...exchanged],
    title: isDonated ? text.donatedReceipt : text.refundReceipt,
    number: last.receipt,
    facts: [
      { label: text.order, value: order.number },
      { label: text.date, value: when(last.at) },
      { label: text.till, value: last.receipt.slice(0, last.receipt.lastIndexOf('-')) },
    ],
    billTo: name ? [name] : [],
    sums: [
      ...fees.map(fee => ({ name: named(fee.name), amount: money(fee.amountMinor) })),
      ...onTop.map(({ name, amountMinor }) => ({ name, amount: money(amountMinor) })),
      ...(creditMinor > 0 ? [{ name: reopened, amount: money(creditMinor) }] : []),
      ...deductions.flatMap(({ name, minor }) => (minor > 0 ? { name, amount: `−${money(minor)}` } : [])),
      // The tax applies only to the tickets. Donations are not taxed.
      ...(isDonated ? [{ name: text.refundTotal, amount }, ...included] : []),
    ],
    total: { name: isDonated ? text.leftAsDonation : text.refundTotal, amount },
    taxes: isDonated ? [] : included,
    ...(isDonated
      ? { settlement: [] }
      : last.stripe && last.method === 'card'
        ? {}
        : { toSign: text.customerSigns }),
    closing: last.reason ?? (isDonated ? text.plainThanks : ''),
  }
}

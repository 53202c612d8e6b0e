import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import type { DocumentKind, PrintJobStatus } from '#shared/paper/contract'
import type { Exchanged } from '../../../sale/exchange/exchange-store'
import { notify, useExchange, useTill } from '../../../sale/page-till'
import type { LastSale } from '../../../sale/payment/sale'
import { noticeOf } from '../../../sale/rules/notices'
import { terminal } from '../../../transport'
import { isCallFailure } from '../../../transport/failures'
import { type MadeDocument, showDocument } from '../../../ui/documents'

/** The kinds of document that a customer can get for a sale. */
export type LastDocumentKind = Exclude<DocumentKind, 'refund' | 'sheets'>

/** Whether a document is being generated. The tickets for a large group can take seconds. */
export const useMaking = create<{ making: boolean }>(() => ({ making: false }))

/**
 * The document for a sale: its tickets or, while it is unpaid, the invoice or reservation receipt. A merchandise-only
 * sale has just a receipt.
 */
export const documentOf = ({
  as,
  hasOnlyReceipt,
}: Pick<LastSale, 'as' | 'hasOnlyReceipt'>): LastDocumentKind =>
  as === 'invoice' ? 'invoice' : as === 'reserved' || hasOnlyReceipt ? 'receipt' : 'tickets'

/** Creates and shows one of an order's documents. Failures are reported in the notice line. */
export const openDocument = (orderId: string, what: LastDocumentKind): Promise<void> =>
  open(() => terminal.paper.pdf({ orderId, what }))

/** Opens the document that a print job failed to print. */
export const openJobDocument = ({ orderId, drawerPaper: paper }: PrintJobStatus): Promise<void> =>
  paper
    ? open(() => terminal.paper.drawerPdf({ operationId: newId(), paper }))
    : openDocument(orderId, 'tickets')

async function open(make: () => Promise<MadeDocument>): Promise<void> {
  if (useMaking.getState().making) return
  useMaking.setState({ making: true })
  try {
    showDocument(await make())
  } catch (failure) {
    if (!isCallFailure(failure)) reportError(failure)
    notify(noticeOf({ failure, lines: [] }))
  } finally {
    useMaking.setState({ making: false })
  }
}

/** Opens a document for this page's last sale: its tickets, reservation or invoice, or its receipt if requested. */
export function openLastDocument(wanted?: 'receipt'): void {
  const last = lastPapers()
  if (last) void openDocument(last.orderId, wanted ?? documentOf(last))
}

/** The order whose documents this page offers: that of the last exchange or, if there is none, the last sale. */
export function lastPapers(): Pick<LastSale, 'orderId' | 'as' | 'hasOnlyReceipt'> | undefined {
  const { done } = useExchange.getState()
  return done ? papersOf(done) : useTill.getState().lastSale
}

/** A reservation that was changed is still a reservation, and has no tickets yet. */
export const papersOf = ({ orderId, reservedMinor }: Exchanged) =>
  ({ orderId, as: reservedMinor === undefined ? 'paid' : 'reserved' }) as const

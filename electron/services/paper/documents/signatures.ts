import type { DocumentLine } from '#shared/drawers/paper/index'
import type { Closing } from '#shared/drawers/report'
import type { Order } from '#shared/orders/order'
import { type Signature, signedName } from '#shared/signing/signing'
import { ClusterFailure } from '../../../cluster/etcd/model'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

export interface Signatures {
  /** @returns undefined if that till had no signing device @throws ClusterFailure */
  signatureOf(terminalId: string, name: string): Promise<Signature | undefined>
}

/** The signatures for all of an order's payment and refund receipts. */
export async function receiptSignatures(signing: Signatures, order: Order, venue: DocumentVenue) {
  const numbers = new Set([...order.payments, ...order.refunds].flatMap(({ receipt }) => receipt ?? []))
  const blocks = [...numbers].map(async (number): Promise<DocumentLine[]> => {
    const dash = number.lastIndexOf('-')
    const lines = await linesOf(signing.signatureOf(number.slice(0, dash), number.slice(dash + 1)), venue)
    const label = wordingOf(venue).text.signature.of(number)
    return lines.length > 0 ? [{ label, look: 'head' }, ...lines] : []
  })
  return (await Promise.all(blocks)).flat()
}

export const zSignature = (signing: Signatures, { terminalId, z }: Closing, venue: DocumentVenue) =>
  linesOf(signing.signatureOf(terminalId, signedName('Z', z)), venue)

/** If the signature is missing, the document is still printed and explains why. */
async function linesOf(
  reading: Promise<Signature | undefined>,
  venue: DocumentVenue,
): Promise<DocumentLine[]> {
  const { text, shortDate, exactTime } = wordingOf(venue)
  const words = text.signature
  const signature = await reading.catch((error: unknown) => {
    if (error instanceof ClusterFailure) return 'unread' as const
    throw error
  })
  if (!signature) return []
  if (signature === 'unread') return [{ label: words.unread, look: 'text' }]
  const { signed, at } = signature
  if (!signed) return [{ label: words.failed, look: 'text' }]
  return [
    ...(signed.hasLegalValue ? [] : [{ label: words.noLegalValue, look: 'text' as const }]),
    { label: words.device, value: signed.serial },
    { label: words.counter, value: String(signed.counter) },
    { label: words.time, value: `${shortDate(at)}, ${exactTime(at)}` },
    { label: signed.value, look: 'code' },
  ]
}

import type { Order, Refund } from './order'
import { sum } from './worth'

/** The step that first made this refund's money due. */
export const owedIn = ({ reopens, operationId }: Refund): string => reopens?.owedIn ?? operationId

/** The order's refunds, less any credit that was later taken back from a gift card. Other refunds keep their identity. */
export const netRefunds = ({ refunds }: Pick<Order, 'refunds'>): Refund[] =>
  refunds.map(refund => {
    const takenMinor = sum(
      refunds.map(later => (later.reopens?.refundId === refund.refundId ? later.amountMinor : 0)),
    )
    return takenMinor
      ? { ...refund, amountMinor: refund.amountMinor - takenMinor, newGiftMinor: undefined }
      : refund
  })

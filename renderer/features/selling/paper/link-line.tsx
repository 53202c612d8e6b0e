import { notify } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { PaymentLink } from '../../payments/payment-link'

/** Offers a payment link for the reservation or invoice that was just made. */
export const LinkLine = ({ orderId }: { orderId: string }) => (
  <PaymentLink
    orderId={orderId}
    className="border-line border-b py-2 pr-3 pl-4"
    onLateFailure={failure => notify(noticeOf({ failure, lines: [] }))}
  />
)

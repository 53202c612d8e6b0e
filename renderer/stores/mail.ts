import { useEffect, useState } from 'react'
import type { MailList } from '#shared/mail/contract'
import { terminal } from '../transport'
import { trainingId } from '../transport/training-memory'
import { followStates } from './follow-states'

/** A live list of an order's emails. Undefined until loaded, and always in training mode, where no email is sent. */
export function useOrderMail(orderId: string): MailList | undefined {
  const [list, setList] = useState<MailList>()
  useEffect(() => {
    if (trainingId) return undefined
    return followStates(signal => terminal.mail.ofOrder({ orderId }, { signal }), setList)
  }, [orderId])
  return list
}

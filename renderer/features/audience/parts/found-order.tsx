import { useRef } from 'react'
import type { CustomerOrder } from '#shared/audience/contract'
import { isRefusal } from '#shared/contract/refusals'
import { useRead } from '../../../ui/use-latest'
import { useRefresh } from '../state/refresh'
import { boxOffice } from '../state/visit'
import { OwnOrder } from './own-order'

/**
 * Shows a live view of the order with this code, or nothing if there is no such order. @param known the order to show
 * until the first response arrives
 */
export function FoundOrder({ code, known }: { code: string; known?: CustomerOrder }) {
  // Do not retry a refused code, because the till would treat that as guessing.
  const isRefused = useRef(false)
  async function read() {
    if (isRefused.current) return undefined
    return boxOffice.find({ codes: [code] }).catch((failure: unknown) => {
      isRefused.current = isRefusal(failure, 'NOT_FOUND') || isRefusal(failure, 'LOCKED_AFTER_RESTORE')
      throw failure
    })
  }
  const { answer: order = known } = useRead(read, `${useRefresh().count} ${known?.status}`)
  return order && <OwnOrder order={order} />
}

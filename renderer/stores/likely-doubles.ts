import { useCallback, useEffect, useRef, useState } from 'react'
import { withPlainDomain } from '#shared/base/mail-address'
import type { BuyerName } from '#shared/orders/find-orders'
import { terminal } from '../transport'
import { pause } from '../transport/waiting'

const pauseMs = 200

/**
 * Looks for possible duplicates of the customer being entered.
 * @returns the latest matches and `areAllShown`, which repeats the search. A form saves only if no new match is found.
 */
export function useLikelyDoubles({ name, email, phone }: Record<'name' | 'email' | 'phone', string>) {
  const [doubles, setDoubles] = useState<readonly BuyerName[]>([])
  const shown = useRef(new Set<string>())
  const areAllShown = useCallback(
    async (signal?: AbortSignal) => {
      const { customers } = await terminal.customers.likelyDoubles(
        { name, email, phone },
        signal && { signal },
      )
      const areKnown = customers.every(({ username }) => shown.current.has(username))
      for (const { username } of customers) shown.current.add(username)
      setDoubles(customers)
      // If the email address is already in use, saving will be refused, and the refusal is more informative than the
      // list.
      return (
        areKnown ||
        customers.some(one => one.email?.toLowerCase() === withPlainDomain(email.trim()).toLowerCase())
      )
    },
    [name, email, phone],
  )
  useEffect(() => {
    const asking = new AbortController()
    const { signal } = asking
    void pause(pauseMs, signal)
      .then(() => signal.aborted || areAllShown(signal))
      // Saving repeats the search and reports any error.
      .catch(() => {})
    return () => asking.abort()
  }, [areAllShown])
  return { doubles, areAllShown }
}

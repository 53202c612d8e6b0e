import { useEffect, useState } from 'react'
import { isCallFailure, terminal } from '../../../transport'

/** The venue's currency, which is the default in forms. */
export function useVenueCurrency(): string {
  const [currency, setCurrency] = useState('EUR')
  useEffect(() => {
    const ask = async () => {
      try {
        setCurrency((await terminal.events.choices()).currency)
      } catch (failure) {
        // The list on the same page reports connection problems.
        if (!isCallFailure(failure)) throw failure
      }
    }
    void ask()
  }, [])
  return currency
}

import { useMemo } from 'react'
import { useLocation, useSearch } from 'wouter'
import { type Asked, addressOf, readAsked } from './rules/asked'

/** The parameters in the address, and a setter that navigates to a new address. */
export function useAsked(): [asked: Asked, ask: (asked: Asked) => void] {
  const search = useSearch()
  const [path, navigate] = useLocation()
  const asked = useMemo(() => readAsked(search), [search])
  return [asked, next => navigate(addressOf(path, next))]
}

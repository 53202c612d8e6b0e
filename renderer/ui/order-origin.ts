import { useEffect } from 'react'
import { useLocation } from 'wouter'
import { decodedPart } from './paths'

let origin: { path: string; name: string } | undefined

/** The list from which the open order was reached, unless that is the search for orders. */
export const orderOrigin = () => origin

function forgetElsewhere() {
  if (!location.hash.startsWith('#/orders/') && decodedPart(location.hash) !== `#${origin?.path}`)
    origin = undefined
}

/** Orders that are opened from this page, by a link or by a scan, lead back to it. */
export function useAsOrderOrigin(name: string): void {
  const [path] = useLocation()
  useEffect(() => {
    origin = { path, name }
    // The listener outlives the page; the browser adds it only once.
    window.addEventListener('hashchange', forgetElsewhere)
  }, [path, name])
}

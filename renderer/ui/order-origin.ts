import { useEffect } from 'react'
import { useHashLocation } from 'wouter/use-hash-location'

let origin: { path: string; name: string; chosen?: string | undefined } | undefined

/** The list from which the current order or customer was opened. Not set for the order search or the customer search. */
export const orderOrigin = () => origin

/** Remembers the selected row, so that the list shows it again when the user returns from the order. */
export function keepChoice(chosen: string): void {
  if (origin) origin = { ...origin, chosen }
}

let lent: { orderId: string; path: string; name: string } | undefined

/** Remembers the order's list while the counter takes a card payment, so that the user can return to it afterwards. */
export function lendToCounter(orderId: string): void {
  lent = origin && { ...origin, orderId }
}

export const originOfLent = (orderId: string | undefined) => (lent?.orderId === orderId ? lent : undefined)

const isDetail = (address: string) => /^\/(orders|customers\/of)\//.test(address)

/**
 * Whether the back link to `list` survives this navigation. It is kept when moving between orders and customers, and from
 * there to the list's screen in the top bar.
 */
export const keepsOrigin = (list: string, from: string, to: string) =>
  to === list || isDetail(to) || (isDetail(from) && list.startsWith(`${to}/`))

function forgetElsewhere({ oldURL }: HashChangeEvent) {
  if (origin && !keepsOrigin(origin.path, oldURL.split('#')[1] ?? '', location.hash.slice(1)))
    origin = undefined
}

/**
 * Gives a back link to any order or customer that is opened from this page, whether by link or by scan. The back link
 * includes the page's filter.
 */
export function useAsOrderOrigin(name: string): void {
  const [path] = useHashLocation()
  useEffect(() => {
    origin = { ...(origin?.path === path && origin), path, name }
    // The listener outlives the page; the browser adds it only once.
    window.addEventListener('hashchange', forgetElsewhere)
  }, [path, name])
}

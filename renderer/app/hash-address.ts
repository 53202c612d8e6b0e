import { useHashLocation } from 'wouter/use-hash-location'

/**
 * Keeps both path and query after the `#`: `#/reports/by-event?period=today`. The router's own hook puts the query
 * before the `#`, where it would persist across screens.
 */
export function useHashAddress(): [string, typeof navigate] {
  const [whole] = useHashLocation()
  return [whole.split('?')[0] ?? '/', navigate]
}
useHashAddress.hrefs = (href: string) => `#${href}`
useHashAddress.searchHook = () => useHashLocation()[0].split('?')[1] ?? ''

function navigate(
  to: string,
  { replace = false, state = null }: { replace?: boolean; state?: unknown } = {},
): void {
  const oldURL = window.location.href
  window.history[replace ? 'replaceState' : 'pushState'](state, '', `#${to}`)
  window.dispatchEvent(new HashChangeEvent('hashchange', { oldURL, newURL: window.location.href }))
}

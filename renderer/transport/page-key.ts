const storageName = 'ticketcd.page-key'

/**
 * The key that lets this page talk to the browser host. It arrives in the URL, is stored for this tab only, and is
 * removed from the address bar so that it is not copied with the URL.
 *
 * @returns undefined if the page was opened without a key.
 */
export function takePageKey(): string | undefined {
  const address = new URL(window.location.href)
  const token = address.searchParams.get('token')
  if (token !== null) {
    sessionStorage.setItem(storageName, token)
    address.searchParams.delete('token')
    window.history.replaceState(null, '', address)
  }
  return sessionStorage.getItem(storageName) ?? undefined
}

/** The RPC URL of the host that served this page. */
export function rpcAddress(token?: string): string {
  const address = new URL('/rpc', window.location.href)
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:'
  if (token) address.searchParams.set('token', token)
  return address.href
}

/** Clears this tab's session storage, except for the key that it needs to reach its till. */
export function forgetAllButPageKey(): void {
  for (const name of Object.keys(sessionStorage)) if (name !== storageName) sessionStorage.removeItem(name)
}

/** Both hosts have `URL`, but `shared/` is compiled without the types of either. */
declare const URL: { canParse(url: string): boolean; new (url: string): Record<UrlPart, string> }
type UrlPart = 'protocol' | 'username' | 'password' | 'hostname' | 'pathname' | 'search' | 'hash' | 'origin'

export type ShopAddressProblem = 'not-an-address' | 'not-https' | 'has-password' | 'has-path'

/** Reads the shop's public address as a manager types it. The result is spelt as a browser spells its `Origin` header. */
export function readShopAddress(typed: string): { address: string } | { problem: ShopAddressProblem } {
  const text = typed.trim()
  const whole = /^[a-z]+:\//i.test(text) ? text : `https://${text}`
  if (/\s/.test(text) || !URL.canParse(whole)) return { problem: 'not-an-address' }
  const { protocol, username, password, hostname, pathname, search, hash, origin } = new URL(whole)
  if (protocol !== 'https:') return { problem: 'not-https' }
  if (username || password) return { problem: 'has-password' }
  if (!/^([\w-]+\.)+[\w-]+$/.test(hostname) || origin.length > 200) return { problem: 'not-an-address' }
  return pathname !== '/' || search || hash ? { problem: 'has-path' } : { address: origin }
}

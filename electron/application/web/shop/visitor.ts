import type { IncomingMessage } from 'node:http'
import { visitHeader } from '#shared/shop/paths'
import type { ShopSettings } from '#shared/shop/settings'
import type { Caller } from '../../../services/shop'
import { deviceAddress } from '../device-address'

/** The origin that the request's `Host` names, if that is the public address or the listener's own. */
export function originOf(
  { headers, socket }: IncomingMessage,
  { address }: ShopSettings,
): string | undefined {
  const host = headers.host?.toLowerCase() ?? ''
  if (`https://${host.replace(/:443$/, '')}` === address) return address
  return ['127.0.0.1', 'localhost']
    .map(name => `http://${name}:${socket.localPort}`)
    .find(own => own === `http://${host}`)
}

/** The visitor's address as the proxy reports it, or undefined if it reports none. */
export function reportedAddress(request: IncomingMessage, settings: ShopSettings): string | undefined {
  const { 'cf-connecting-ip': byCloudflare, 'x-forwarded-for': byProxy } = request.headersDistinct
  const named = (settings.isBehindCloudflare && byCloudflare) || byProxy
  return named && deviceAddress(request.socket.remoteAddress ?? '', named)
}

export function callerOf(request: IncomingMessage, settings: ShopSettings, origin: string): Caller {
  const key = request.headers[visitHeader]?.toString()
  return {
    address: reportedAddress(request, settings) ?? '127.0.0.1',
    origin,
    // Keys are kept in memory, so their length is limited.
    visitKey: key && key.length <= 64 ? key : undefined,
  }
}

const tellingVisits = 20

/** Follows the visitors, and tells `onChange` whether the last twenty visits all came from one address. */
export function watchAddresses(onChange: (hasOneAddress: boolean) => void) {
  let run = { address: '', visits: new Set<string>() }
  return ({ address, visitKey }: Caller): void => {
    if (!visitKey) return
    if (address !== run.address) {
      if (run.visits.size === tellingVisits) onChange(false)
      run = { address, visits: new Set() }
    }
    if (run.visits.size < tellingVisits && run.visits.add(visitKey).size === tellingVisits) onChange(true)
  }
}

import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { readShopAddress } from '#shared/shop/address'
import { shopSettings, usualShopSettings } from '#shared/shop/settings'
import type { OnlineShopState } from '#shared/shop/staff-contract'
import { keyspace } from '../../data/keyspace'
import { settingOf, toldState } from '../../data/replica'
import { platform } from '../../platform/os'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord, found } from '../../terminal/edit-record'
import { statesOf } from '../../terminal/states'
import type { TerminalParts } from '../../terminal/uses'
import { keepListening, type Site } from '../api'
import { shopSettingsOf } from './parts'

/** Called each time the shop starts listening, so that a till without the shop never loads it. */
export type OpenShopSite = (onOneAddress: (hasOneAddress: boolean) => void) => Promise<Site>

const timeouts = {
  headersTimeout: 10_000,
  requestTimeout: 15_000,
  connectionsCheckingInterval: 1_000,
  // Longer than Caddy's and cloudflared's, or a proxy could send a request on a connection that is just being closed.
  keepAliveTimeout: 130_000,
}

/** Stores the shop's settings, and listens on the loopback address while this till is the one that serves the shop. */
export function manageShop(options: TerminalParts & { openShopSite: OpenShopSite; signal: AbortSignal }) {
  const { replica, terminalId, signal } = options
  const serverSettings = () => {
    const { terminalId: host, port } = shopSettingsOf(replica.state)
    return host === terminalId ? { reach: 'computer' as const, port, servesApi: false } : undefined
  }
  let hasOneAddress: true | undefined
  function onOneAddress(has: boolean): void {
    hasOneAddress = has || undefined
    refresh()
  }
  const openSites = async () => [await options.openShopSite(onOneAddress)]
  const listener = keepListening(options, serverSettings, openSites, timeouts)
  const stateNow = (): OnlineShopState => ({
    settings: shopSettings.parse(shopSettingsOf(replica.state)),
    localAddress: listener.state().addresses[0],
    problem: listener.state().problem,
    hasOneAddress,
  })
  const told = toldState(stateNow())
  const refresh = () => isDeepStrictEqual(stateNow(), told.state()) || told.set(stateNow())
  const stopFollowing = replica.onChange(({ welcome, anew }) => (welcome || anew) && refresh())
  void (async () => {
    for await (const _ of statesOf(listener, signal)) refresh()
  })()

  const set: Service<'onlineShop', 'set'>['set'] = async (by, edit) => {
    const kind = keyspace.config.shop
    const address = edit.wanted.address === undefined ? undefined : checkedAddress(edit.wanted.address)
    await editRecord(options, { kind, key: kind.key(), by, what: coded.thing.onlineShop() }, stored => {
      // A field that the page has cleared arrives without its key.
      const wanted = { terminalId: undefined, companionPrice: undefined, ...edit.wanted, address }
      const value = withChangedFields(coded.thing.onlineShop(), {
        now: stored ?? usualShopSettings,
        seen: edit.seen,
        wanted,
      })
      if (!value) return { value: stored }
      const detail = { terminalId: value.terminalId ?? null, address: value.address ?? null }
      return { value, action: 'shop-set', detail, onWritten: revision => replica.reached(revision) }
    })
    await listener.look()
    return stateNow()
  }

  const open: Service<'onlineShop', 'open'>['open'] = async (by, { inSystemBrowser }) => {
    const { settings: seen } = stateNow()
    // Each of the demo's tills has its own simulation of Stripe, so the shop moves to the till that opens it.
    if (settingOf(replica.state, 'demo') && seen.terminalId !== terminalId)
      await set(by, { seen, wanted: { ...seen, terminalId } })
    await listener.look()
    const { settings, localAddress } = stateNow()
    const url = found(settings.address ?? localAddress, 'record', 'online-shop')
    return { url, isOpened: inSystemBrowser && (await platform.session.open(url)) }
  }

  return {
    set,
    test: async () => (await import('./address-test')).testAddress(options),
    open,
    state: (_: unknown, until: AbortSignal | undefined) => statesOf(told, until),
    close() {
      stopFollowing()
      return listener.close()
    },
  }
}

function checkedAddress(typed: string): string {
  const read = readShopAddress(typed)
  if ('address' in read) return read.address
  const message = 'Enter an HTTPS address without a path or password, such as https://tickets.example.org.'
  throw new Refusal('BAD_REQUEST', { issues: [{ path: 'wanted.address', message }] })
}

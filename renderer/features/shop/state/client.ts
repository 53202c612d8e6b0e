import { createORPCClient, ORPCError } from '@orpc/client'
import { RPCLink } from '@orpc/client/fetch'
import type { RefusalCode, RefusalData } from '#shared/contract/refusals'
import type { ShopClient } from '#shared/shop/contract'
import { shopPaths, visitHeader } from '#shared/shop/paths'
import { kept } from './kept'

const visitKey = kept('localStorage', 'visit')

export const shop: ShopClient = createORPCClient(
  new RPCLink({
    url: location.origin + shopPaths.calls,
    headers: () => ({ [visitHeader]: visitKey.get() ?? visitKey.set(crypto.randomUUID()) }),
  }),
)

/** Whether a call failed with this refusal. */
export const isRefused = <Code extends RefusalCode>(
  failure: unknown,
  code: Code,
): failure is { code: Code; data: RefusalData<Code> } => failure instanceof ORPCError && failure.code === code

/** Whether a call may succeed if it is simply repeated later, as when the connection or the shop's computer is down. */
export const isPassing = (failure: unknown): boolean =>
  !(failure instanceof ORPCError) || failure.status >= 500 || failure.status === 429

/** Waits for up to half as long again, so that a crowd does not retry all at once. */
export const pause = (ms: number) => new Promise(resolve => setTimeout(resolve, ms * (1 + Math.random() / 2)))

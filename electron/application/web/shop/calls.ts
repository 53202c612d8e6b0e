import type { IncomingMessage, ServerResponse } from 'node:http'
import { type AnyRouter, implement } from '@orpc/server'
import { BodyLimitPlugin, RPCHandler } from '@orpc/server/node'
import { type ShopProcedure, shopContract } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import type { Log } from '../../../platform/logging/log'
import { type Caller, discreet } from '../../../services/shop'
import type { Services } from '../../capabilities'
import { toOrpc } from '../../router/base'

const bodyBytesMax = 16_000

type Call = { input: never; context: Caller; signal: AbortSignal | undefined }

/** Serves `shopContract`, and nothing else. @returns whether the request named one of its procedures */
export function serveShopCalls({ shop }: Pick<Services, 'shop'>, log: Log) {
  const base = implement(shopContract)
    .$context<Caller>()
    .use(async ({ next, path }) => {
      try {
        return await next()
      } catch (error) {
        throw toOrpc(discreet(error), err =>
          log.error(
            { 'event.action': 'procedure-failed', 'url.path': path.join('.'), err },
            'a shop request failed because of a bug',
          ),
        )
      }
    }) as unknown as Record<ShopProcedure, { handler(serve: (call: Call) => unknown): unknown }>
  // The loop cannot give each procedure its own type, but `ShopService` is derived from the contract.
  const routes = (Object.keys(shopContract) as ShopProcedure[]).map(name => [
    name,
    base[name].handler(async ({ input, context, signal }) =>
      (await shop())[name](input, { ...context, signal }),
    ),
  ])
  const handler = new RPCHandler<Caller>(Object.fromEntries(routes) as AnyRouter, {
    plugins: [new BodyLimitPlugin({ maxBodySize: bodyBytesMax })],
  })
  return async (request: IncomingMessage, response: ServerResponse, context: Caller): Promise<boolean> =>
    (await handler.handle(request, response, { prefix: shopPaths.calls, context })).matched
}

import type { IncomingMessage, ServerResponse } from 'node:http'
import { ORPCError, toORPCError } from '@orpc/client'
import { z } from 'zod'
import { Refusal } from '#shared/contract/refusals'
import { type ShopProcedure, shopContract } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import type { Log } from '../../../platform/logging/log'
import { type Caller, discreet } from '../../../services/shop'
import type { Services } from '../../capabilities'
import { toOrpc } from '../../router/base'
import { type Reusable, respond, reusable } from './respond'

/*
 * Serves `shopContract` to oRPC's client. oRPC's own handler is not used, because it validates and encodes every
 * response anew, and because it also accepts uploads, streams and typed values, which the internet has no need to send.
 */

const bodyBytesMax = 16_000
const json = { 'content-type': 'application/json' }
const envelope = z.object({ json: z.unknown() })

const procedures = new Map(
  (Object.keys(shopContract) as ShopProcedure[]).map(name => [`${shopPaths.calls}/${name}`, name]),
)
export const procedureAt = (path: string): ShopProcedure | undefined => procedures.get(path)

/** The encoded responses of the browsing calls, by their result, which stays the same object for a second. */
const encodings = new Map<ShopProcedure, WeakMap<object, Reusable>>(
  (['venue', 'legal', 'programme', 'production', 'performance', 'availability'] as const).map(name => [
    name,
    new WeakMap(),
  ]),
)

/** @throws what `refuseCall` answers */
export async function serveCall(
  shop: Services['shop'],
  name: ShopProcedure,
  caller: Caller,
  response: ServerResponse,
): Promise<void> {
  const { method, headers } = response.req
  if (method !== 'POST') throw new ORPCError('METHOD_NOT_SUPPORTED', { defined: true })
  // Browsers always send `Origin` with a POST, so a request without one is no other site's doing.
  if ((headers.origin ?? caller.origin) !== caller.origin) throw new ORPCError('FORBIDDEN', { defined: true })
  const left = new AbortController()
  response.once('close', () => response.writableEnded || left.abort())
  const { inputSchema, outputSchema } = shopContract[name]['~orpc']
  const input = inputOf(await bodyOf(response.req), inputSchema as z.ZodType)
  const result = await (await shop())[name](input as never, { ...caller, signal: left.signal })
  // The schema removes every field that the contract does not name.
  const encode = () => Buffer.from(JSON.stringify({ json: (outputSchema as z.ZodType).parse(result) }))
  const known = encodings.get(name)
  if (!known) return respond(response, 200, json, encode())
  const send = known.get(result) ?? reusable(json, encode(), 4)
  known.set(result, send)
  await send(response)
}

/** Answers with a refusal. Any other failure is a bug, which is logged and reaches the visitor without its details. */
export function refuseCall(response: ServerResponse, failure: unknown, log: Log): void {
  const error = toORPCError(
    toOrpc(discreet(failure), err =>
      log.error({ 'event.action': 'procedure-failed', err }, 'a shop request failed because of a bug'),
    ),
  )
  respond(response, error.status, json, JSON.stringify({ json: error.toJSON() }))
}

/** The rest of a body that is too large is discarded as it arrives, so that the proxy can still read the refusal. */
function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  let size = 0
  return new Promise((resolve, reject) =>
    request
      .on('data', (chunk: Buffer) => {
        size += chunk.length
        if (size <= bodyBytesMax) chunks.push(chunk)
        else reject(new ORPCError('PAYLOAD_TOO_LARGE', { defined: true }))
      })
      .on('end', () => resolve(String(Buffer.concat(chunks))))
      .on('error', () => reject(new ORPCError('CLIENT_CLOSED_REQUEST', { defined: true }))),
  )
}

function inputOf(body: string, schema: z.ZodType): unknown {
  let sent: unknown
  try {
    sent = envelope.parse(JSON.parse(body)).json
  } catch {
    throw new Refusal('BAD_REQUEST', { issues: [{ path: '', message: 'The body is not a call in JSON.' }] })
  }
  const { data, error } = schema.safeParse(sent)
  if (!error) return data
  const issues = error.issues.slice(0, 20).map(({ path, message }) => ({ path: path.join('.'), message }))
  throw new Refusal('BAD_REQUEST', { issues })
}

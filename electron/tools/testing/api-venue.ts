import { on, once } from 'node:events'
import { WebSocket } from 'ws'
import type { ApiTask } from '#shared/api/api-keys'
import { errorCodesOf } from '#shared/api/http/error-codes'
import { apiOperations } from '#shared/api/http/index'
import type { ProgrammeUpdate } from '#shared/api/http/programme'
import { apiPrefix } from '#shared/api/venue-server'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'

/** Enables a till's server, for local connections only. @returns the API address */
export async function serveApi(admin: TerminalClient): Promise<string> {
  const settings = { reach: 'computer', port: 0, servesApi: true } as const
  const { addresses } = await admin.venueServer.set({ operationId: newId(), settings })
  return addresses[0] + apiPrefix
}

export async function makeKey(admin: TerminalClient, task: ApiTask, name: string = task, perMinute = 60_000) {
  const { key, secret } = await admin.apiKeys.create({ keyId: newId(), name, task, perMinute })
  return { ...key, secret }
}

/** Calls the API as an external client would. Every call gets a new `Idempotency-Key`, unless one is given. */
export const programAt =
  (api: string, { secret }: { secret: string }) =>
  async (address: string, body?: unknown, idempotencyKey = newId()) => {
    const [method = '', path = ''] = address.split(' ')
    const response = await fetch(api + path, {
      method,
      headers: {
        authorization: `Bearer ${secret}`,
        'content-type': 'application/json',
        'idempotency-key': idempotencyKey,
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    const { status, headers } = response
    const text = await response.text()
    if (status >= 400) requireDocumented(address, JSON.parse(text).code)
    return { status, headers, text, body: headers.get('content-type')?.includes('json') && JSON.parse(text) }
  }

/** @throws Error if the OpenAPI document does not list this code for the call */
function requireDocumented(address: string, code: string): void {
  const codes: string[] = apiOperations
    .filter(({ method, path }) =>
      new RegExp(`^${method} ${path.replace(/\{\w+\}/g, '[^/?]+')}(\\?|$)`).test(address),
    )
    .flatMap(errorCodesOf)
  if (codes.length > 0 && !codes.includes(code))
    throw new Error(`${address} answered ${code}: add it in shared/api/http/error-codes.ts`)
}

/** Subscribes to an event. @param path such as `/events/recital/changes` */
export async function subscribe(api: string, { secret }: { secret: string }, path: string) {
  const socket = new WebSocket(api + path, { headers: { authorization: `Bearer ${secret}` } })
  const messages = on(socket, 'message')
  await once(socket, 'open')
  return {
    socket,
    next: async (): Promise<ProgrammeUpdate> => JSON.parse(String((await messages.next()).value[0])),
  }
}

/** The request body that puts an event on sale, with 30 standing places, a limit of two per order, and a comp price. */
export const newEvent = (name: string) => ({
  status: 'on-sale',
  details: {
    name,
    presenter: '',
    type: 'Talk',
    location: 'Loft',
    description: '',
    currency: 'EUR',
    start: new Date(Date.now() + 30 * 86_400_000).toISOString(),
    doors: null,
    salesFrom: null,
    salesUntil: null,
  },
  areas: [{ kind: 'general-admission', areaId: 'loft', name: 'Loft', capacity: 30 }],
  ticketTypes: [
    {
      type: 'entry',
      name: 'Entry',
      note: '',
      sells: { by: 'area', areaId: 'loft' },
      perOrder: 2,
      prices: [
        { priceType: 'adult', name: 'Adult', priceMinor: 9_00 },
        { priceType: 'comp', name: 'Comp', priceMinor: 0 },
      ],
    },
  ],
})

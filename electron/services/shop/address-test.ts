import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { z } from 'zod'
import { shopPaths } from '#shared/shop/paths'
import type { AddressFinding } from '#shared/shop/staff-contract'
import { settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { ensureCollectSecret } from '../orders'
import { shopSettingsOf } from './parts'

const withinMs = 10_000
const answerBytesMax = 1_000
/** The test claims to come from this address, which is reserved for examples. A proper proxy overrules the claim. */
const claimedAddress = '192.0.2.1'
/** A proxy's ways of saying that nothing answers behind it. Those from 520 are Cloudflare's. */
const gatewayStatus = /^5(0[234]|2\d|30)$/

/** What the listener says about the test's request. `visitor` is the address that the proxy reported. */
const echo = z.object({
  shopId: z.string(),
  isHostPassed: z.boolean(),
  visitor: z.string().optional(),
  isViaCloudflare: z.boolean(),
})
export type AddressEcho = z.infer<typeof echo>

/** The same on every till of a venue, and reveals nothing about it. */
export const shopIdOf = ({ replica }: Uses<'replica'>): string =>
  createHmac('sha256', settingOf(replica.state, 'collectSecret')?.collectSecret ?? '')
    .update('shop id')
    .digest('hex')

/** Opens the shop's public address as a visitor would, and reports the first thing that is wrong. */
export async function testAddress(
  sources: Uses<'connection' | 'replica' | 'clock'>,
): Promise<{ finding: AddressFinding; detail?: string }> {
  const { terminalId, address, isBehindCloudflare } = shopSettingsOf(sources.replica.state)
  if (!terminalId || !address) return { finding: 'not-set-up' }
  await ensureCollectSecret(sources)
  const answer = await ask(address + shopPaths.addressTest)
  if ('finding' in answer) return answer
  if (answer.shopId !== shopIdOf(sources)) return { finding: 'other-shop' }
  if (!answer.isHostPassed) return { finding: 'host-not-passed' }
  if (isBehindCloudflare && !answer.isViaCloudflare) return { finding: 'not-cloudflare' }
  return { finding: !answer.visitor || answer.visitor === claimedAddress ? 'visitor-not-passed' : 'fine' }
}

async function ask(url: string): Promise<AddressEcho | { finding: AddressFinding; detail: string }> {
  const headers = { 'x-forwarded-for': claimedAddress, connection: 'close' }
  const request = get(url, { headers, signal: AbortSignal.timeout(withinMs) }).on('error', () => {})
  let status = ''
  try {
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    status = String(response.statusCode)
    let body = ''
    for await (const chunk of response) {
      body += chunk
      if (body.length > answerBytesMax) break
    }
    return echo.parse(JSON.parse(body))
  } catch (error) {
    if (status)
      return {
        finding: gatewayStatus.test(status) ? 'shop-not-reached' : 'other-site',
        detail: `HTTP ${status}`,
      }
    const { code = '' } = error as NodeJS.ErrnoException
    if (/^(ENOTFOUND|EAI_)/.test(code)) return { finding: 'name-not-found', detail: code }
    if (/CERT|SSL|TLS|SIGNATURE|EPROTO/.test(code)) return { finding: 'certificate', detail: code }
    return { finding: 'no-answer', detail: code === 'ABORT_ERR' ? 'ETIMEDOUT' : code }
  } finally {
    request.destroy()
  }
}

import { X509Certificate } from 'node:crypto'
import { expect, it } from 'vitest'
import { systemClock } from '../../../platform/clock'
import { newKeys } from '../access/keys'
import { withTill } from './tills'
import { vouching } from './vouching'

const dayMs = 86_400_000
const inDays = (days: number) => vouching({ ...systemClock, now: () => Date.now() + days * dayMs })

it('issues certificates valid for a year, and renews them monthly', async () => {
  const vouch = inDays(0)
  const empty = { authority: await vouch.newAuthority(), ports: [1, 2], tills: [] }
  const folder = 'foyer:/till'
  const certificate = await vouch.forTill(empty, newKeys().publicKey, folder)
  const { fingerprint256: shown, subject } = new X509Certificate(certificate)
  expect(subject).toBe('CN=foyer')
  const [till] = withTill(empty, { id: 'foyer', folder, address: '10.0.0.7', since: '', certificate }).tills
  if (!till) throw new Error('it was let in')
  expect(Date.parse(till.until) - Date.now()).toBeGreaterThan(364 * dayMs)
  expect([0, 29, 31].map(days => inDays(days).isDue(till, shown))).toEqual([false, false, true])
  // Renewal is also due on an admin's request, and while the till still presents the previous certificate.
  expect(vouch.isDue({ ...till, isToRenew: true }, shown)).toBe(true)
  expect(vouch.isDue({ ...till, fingerprints: [shown, 'a newer one'] }, shown)).toBe(true)
})

it('issues a certificate that tills accept today, even if the clock is five years fast', async () => {
  const record = { authority: await inDays(0).newAuthority(), ports: [1, 2], tills: [] }
  const { certificate } = await inDays(1_826).forComputer(record, '10.0.0.1')
  expect(Date.parse(new X509Certificate(certificate).validFrom)).toBeLessThan(Date.now())
})

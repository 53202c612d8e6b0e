import { newId } from '#shared/base/ids'
import { usualRegion } from '#shared/base/region'
import type { SecretStore } from '../../../cluster/data-folder'
import { removeLeftCopies, temporaryFolder } from '../../../cluster/etcd/backup/throw-away'
import { keyspace, releaseFormatVersion } from '../../../data/keyspace'
import { instantOf, systemClock } from '../../../platform/clock'
import { rm } from '../../../platform/os/file-system'
import { paymentsCapability } from '../../../services/payments'
import { keysOfCopy } from '../../../services/training/copy'
import { caughtUp } from '../../../terminal/caught-up'
import type { Caller } from '../../../terminal/routes'
import type { Running } from '../../../terminal/running'
import { startCapabilities } from '../../../terminal/start'
import { createVenueClock } from '../../../terminal/venue-clock'
import { floors, type TrainingServices } from '../../capabilities'
import type { AppOptions } from '../options'
import { startCopy } from '../training/start-practice'

export type VenueOptions = Pick<AppOptions, 'version' | 'log' | 'stripeAt'>

export const tester: Caller = {
  username: 'tester',
  name: 'Payment test',
  role: 'manager',
  approvedBy: 'tester',
}
export const eventId = 'payment-test'
/** This is above Stripe's minimum in every currency. */
export const priceMinor = 200_00

/** The till keeps a key in memory once it has been saved, so the test key never has to reach the disk. */
const secrets: SecretStore = { keptBy: async () => 'file', seal: async () => 'unsaved', open: async () => '' }

/** The checks run the payments job themselves, so that it cannot capture a payment before its order is released. */
const withoutPaymentsJob = floors.map(floor =>
  floor.map(one => (one === paymentsCapability ? { ...one, backgroundJobs: undefined } : one)),
) as unknown as typeof floors

/** Stripe checks a reader's address, so each country needs one that is well formed. */
const towns: Record<string, { city: string; postalCode: string; state?: string }> = {
  AT: { city: 'Wien', postalCode: '1010' },
  AU: { city: 'Sydney', state: 'NSW', postalCode: '2000' },
  CA: { city: 'Toronto', state: 'ON', postalCode: 'M5H 2N2' },
  DE: { city: 'Berlin', postalCode: '10117' },
  GB: { city: 'London', postalCode: 'WC2N 5DN' },
  IE: { city: 'Dublin', state: 'Dublin', postalCode: 'D02 XY45' },
  NZ: { city: 'Wellington', postalCode: '6011' },
  US: { city: 'New York', state: 'NY', postalCode: '10007' },
}

/** Starts a practice venue with one performance in a temporary folder, which is deleted when `running` closes. */
export async function startVenue(
  { version, log, stripeAt }: VenueOptions,
  { country, currency }: { country: string; currency: string },
  running: Running,
  signal: AbortSignal,
): Promise<TrainingServices> {
  await removeLeftCopies()
  const dataDir = await temporaryFolder()
  running.atEnd(() => rm(dataDir, { recursive: true, force: true, maxRetries: 3 }))
  const clock = createVenueClock(systemClock)
  const { level, venue, region } = keyspace.config
  const entries = [
    ...keysOfCopy({ copiedAt: instantOf(clock) }, undefined),
    { key: level.key(), value: level.encode({ level: releaseFormatVersion }) },
    // With an id of its own, the venue leaves other payments in the same sandbox alone.
    { key: venue.key(), value: venue.encode({ venueId: newId(), currency }) },
    { key: region.key(), value: region.encode(usualRegion(country)) },
  ]
  const { terminal } = await startCopy({ dataDir, version, log, clock, signal }, entries, running)
  // The till must keep working after the test has been stopped, so that it can clean up.
  const closing = new AbortController()
  const till = await startCapabilities(withoutPaymentsJob, 'training', {
    ...terminal,
    stripeAt,
    secrets,
    signal: closing.signal,
  })
  running.add(till.paymentsJob)
  running.atEnd(() => closing.abort())

  const { name } = tester
  const blank = { taxNumber: '', bankAccount: '', paperNote: '', accent: '', businessDayStartsAt: '00:00' }
  const place = { address: '1 High Street', city: name, postalCode: '1000', ...towns[country] }
  await till.settings.setVenue(tester, { wanted: { ...blank, ...place, name, currency, timeZone: 'UTC' } })
  const start = new Date(clock.now() + 86_400_000).toISOString()
  const words = { name, presenter: '', type: 'Test', location: 'Hall', description: '' }
  const prices = [{ priceType: 'adult', name: 'Adult', priceMinor }]
  const sells = { by: 'area', areaId: 'hall' } as const
  await till.events.create(tester, {
    operationId: newId(),
    eventId,
    slug: eventId,
    status: 'on-sale',
    details: { ...words, start, end: null, doors: null, salesFrom: null, salesUntil: null, currency },
    areas: [{ kind: 'general-admission', areaId: 'hall', name: 'Hall', capacity: 50 }],
    ticketTypes: [{ type: 'entry', name: 'Entry', note: '', sells, prices, perOrder: null }],
  })
  await caughtUp(till)
  return till
}

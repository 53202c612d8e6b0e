import { afterEach, beforeEach, expect, it } from 'vitest'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { keptIn } from '../../../cluster/data-folder'
import type { InvitedRecord } from '../../../cluster/etcd/gateway/invited-record'
import { createVenueClock } from '../../../terminal/venue-clock'
import { quietLog as log } from '../../../tools/testing/log'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { acceptInvitation } from '../access/accept-invitation'
import { createInvitations, type InvitationService } from '.'

const address = '127.0.0.2'
const minuteMs = 60_000

const venue = venueForEachTest()
let passedMs: number
let timers: Set<{ at: number; callback(): void }>
let invitations: InvitationService
let code: string

const clock = {
  now: () => Date.parse('2026-11-20T12:00:00Z') + passedMs,
  monotonic: () => passedMs,
  after(ms: number, callback: () => void) {
    const timer = { at: passedMs + ms, callback }
    timers.add(timer)
    return () => void timers.delete(timer)
  },
}

/** Fires all timers that are due. */
const wake = () => {
  for (const timer of timers) if (timer.at <= passedMs && timers.delete(timer)) timer.callback()
}

beforeEach(async () => {
  passedMs = 0
  timers = new Set()
  let kept: InvitedRecord | undefined
  const store = {
    read: async () => kept,
    write: async (next: InvitedRecord) => {
      kept = next
    },
  }
  const { connection, replica, auditLog } = await venue.start('T01')
  const { namespace, cluster } = venue
  const unasked = () => Promise.reject(new Error('not asked for'))
  invitations = createInvitations({
    home: { runBy: 'this-till', nodes: cluster },
    share: unasked,
    stepDown: unasked,
    dataDir: 'till',
    waitingRecords: keptIn('till').waitingRecords,
    store,
    namespace,
    terminalId: 'T01',
    connection,
    replica,
    auditLog,
    clock: createVenueClock(clock),
    log,
  })
  await invitations.invite({ username: 'ines' }, { address: address })
  code = invitations.state().invitation?.code ?? ''
})
afterEach(() => invitations.close())

const joinWith = (code: string) => acceptInvitation(code, { folder: 'bar:/till', folderId: 'bar' })

const ended = async (): Promise<InvitationsState['ended']> => {
  for (;;) {
    const state = invitations.state()
    if (state.ended) return state.ended
    await invitations.changed(state, undefined)
  }
}

it('is accepted a minute before it expires', async () => {
  passedMs = 29 * minuteMs
  wake()
  await expect(joinWith(code)).resolves.toMatchObject({ namespace: venue.namespace })
  expect(await ended()).toBe('joined')
})

it('expires after half an hour', async () => {
  passedMs = 30 * minuteMs
  wake()
  expect(await ended()).toBe('over')
  await expect(joinWith(code)).rejects.toMatchObject({
    code: 'INVITATION_UNUSABLE',
    data: { reason: 'over' },
  })
})

it('expires even if the computer was asleep at the deadline', async () => {
  passedMs = 30 * minuteMs
  await expect(joinWith(code)).rejects.toMatchObject({
    code: 'INVITATION_UNUSABLE',
    data: { reason: 'over' },
  })
  expect(await ended()).toBe('over')
})

import { expect, it } from 'vitest'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog as log } from '../../tools/testing/log'
import { Diary, type DiaryRecord } from './diary'

const minute = 60_000

/** A till with a manual clock. */
function till() {
  const diary = keptInMemory<DiaryRecord>()
  let now = Date.parse('2026-11-20T22:00:00Z')
  let due: (() => void)[] = []
  const clock = {
    now: () => now,
    monotonic: () => now,
    after(_ms: number, callback: () => void) {
      due.push(callback)
      return () => {
        due = due.filter(each => each !== callback)
      }
    },
  }
  return {
    start: () => new Diary({ diary, clock, log }),
    pass(minutes: number) {
      now += minutes * minute
      for (const callback of due.splice(0)) callback()
    },
    /** Lets pending writes finish, then prevents further writes. */
    async cutPower() {
      await new Promise(resolve => setImmediate(resolve))
      due = []
    },
  }
}

const told = ({ events }: Diary) =>
  events.map(({ at, is, node, lastedMs }) =>
    [at.slice(11, 16), is, node, lastedMs && `${lastedMs / minute} min`].filter(Boolean).join(' '),
  )

it('reports the previous evening’s events in the morning: a shutdown, a dead node, a power cut', async () => {
  const { start, pass, cutPower } = till()
  const evening = start()
  pass(5)
  await evening.close()
  pass(10)
  const night = start()
  pass(1)
  night.note({ is: 'node-silent', node: 'node-2' })
  pass(1)
  await cutPower()

  pass(600)
  const morning = start()
  morning.note({ is: 'node-back', node: 'node-2' })
  await cutPower()
  expect(told(morning)).toEqual([
    '08:17 node-back node-2',
    '08:17 till-started',
    '22:17 till-cut-off',
    '22:16 node-silent node-2',
    '22:15 till-started 10 min',
    '22:05 till-closed',
    '22:00 till-started',
  ])
  expect(new Set(morning.events.map(({ id }) => id)).size).toBe(7)
})

it('keeps the last two hundred events', async () => {
  const { start, cutPower } = till()
  const diary = start()
  await cutPower()
  for (let node = 1; node <= 250; node++) diary.note({ is: 'node-silent', node: `node-${node}` })
  expect(diary.events).toHaveLength(200)
  expect(diary.events[0]).toMatchObject({ id: 251, node: 'node-250' })
})

it('inserts a failover discovered later in date order, only once across restarts', async () => {
  const { start, pass } = till()
  await start().close()
  for (const _ of [1, 2]) {
    pass(10)
    const diary = start()
    diary.noteOnce({ is: 'took-over', node: 'Foyer', at: '2026-11-20T22:05:00.000Z' })
    diary.noteOnce({ is: 'took-over', node: 'Bar', at: '2026-11-01T10:00:00.000Z' })
    await diary.close()
    expect(told(diary).slice(-4)).toEqual([
      '22:10 till-started 10 min',
      '22:05 took-over Foyer',
      '22:00 till-closed',
      '22:00 till-started',
    ])
  }
})

it('reports once that a power cut interrupted reclaiming space', async () => {
  const { start, cutPower } = till()
  start().note({ is: 'making-room' })
  await cutPower()
  await start().close()
  const later = start()
  await cutPower()
  expect(later.events.filter(({ is }) => is === 'room-not-made')).toHaveLength(1)
})

it('reports a new limit once, even if it took effect at start-up', async () => {
  const { start, cutPower } = till()
  const evening = start()
  evening.noteLimit(4e9)
  await evening.close()
  const morning = start()
  for (const bytes of [8e9, 8e9, 16e9]) morning.noteLimit(bytes)
  await cutPower()
  expect(morning.events.flatMap(({ is, figure }) => (is === 'new-limit' ? figure : []))).toEqual([16e9, 8e9])
})

it('reports an outage caused by a full store once, with its duration across a restart', async () => {
  const { start, pass, cutPower } = till()
  const evening = start()
  evening.noteFull(false, '2026-11-20T22:00:00.000Z')
  evening.noteFull(true, '2026-11-20T22:01:00.000Z')
  pass(2)
  await evening.close()
  const later = start()
  later.noteFull(true, '2026-11-20T22:02:30.000Z')
  for (const at of ['2026-11-20T22:04:00.000Z', '2026-11-20T22:05:00.000Z']) later.noteFull(false, at)
  await cutPower()
  expect(later.events.filter(({ is }) => is.startsWith('store-'))).toMatchObject([
    { is: 'store-has-room', lastedMs: 3 * minute },
    { is: 'store-full', at: '2026-11-20T22:01:00.000Z' },
  ])
})

it('does not report a power cut because a task ended while the till was closing', async () => {
  const { start, pass, cutPower } = till()
  const evening = start()
  await cutPower()
  const closing = evening.close()
  evening.note({ is: 'room-made' })
  await closing
  await cutPower()
  pass(5)
  const morning = start()
  await morning.close()
  expect(told(morning)).toContain('22:05 till-started 5 min')
  expect(told(morning).join()).not.toContain('till-cut-off')
})

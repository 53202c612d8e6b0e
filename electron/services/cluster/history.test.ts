import { expect, it } from 'vitest'
import type { ClusterNode } from '#shared/cluster/contract'
import { History } from './history'

const node = (name: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  endpoint: `http://${name}:2379`,
  answers: true,
  votes: true,
  findings: [],
  ...more,
})

function open() {
  const time = { seconds: 0, clockShiftMs: 0 }
  const monotonic = () => time.seconds * 1_000
  return { time, history: new History({ monotonic, now: () => monotonic() + time.clockShiftMs }) }
}

it('keeps one hour in ten-second slots, even if the clock is set back', () => {
  const { time, history } = open()
  for (; time.seconds < 7_200; time.seconds++) {
    if (time.seconds === 5_000) time.clockShiftMs = -3_600_000
    history.noteNodes([node('a', { roundTripMs: time.seconds })], false)
    history.noteWrite(10 - (time.seconds % 10))
    history.noteSales(2)
  }
  expect(history.since().map(({ slot }) => slot)).toEqual(Array.from({ length: 360 }, (_, n) => 360 + n))
  expect(history.since(719)).toEqual([
    {
      slot: 719,
      at: '1970-01-01T00:59:50.000Z',
      writeMs: 10,
      sales: 20,
      isOutage: false,
      nodes: { a: { roundTripMs: 7_199 } },
    },
  ])
})

it('summarises the same writes that it charts', () => {
  const { history } = open()
  for (const ms of [4, 1_600, 5]) history.noteWrite(ms)
  expect(history.since()).toMatchObject([{ writeMs: 1_600 }])
  expect(history.lately).toEqual({ medianMs: 5, slowMs: 1_600, count: 3 })
})

it('marks a new leader, but not the first one, a re-election or a new name', () => {
  const { time, history } = open()
  const leads = { role: 'leader' } as const
  for (const only of [
    node('a', leads),
    node('a'),
    node('a', leads),
    node('a', { ...leads, name: 'Foyer' }),
    node('b', leads),
  ]) {
    history.noteNodes([only], false)
    time.seconds += 10
  }
  expect(history.since().map(({ newLeader }) => newLeader)).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
    'b',
  ])
})

it('marks every slot that an outage touches', () => {
  const { time, history } = open()
  for (const seconds of [1, 12, 21, 31]) {
    time.seconds = seconds
    history.noteNodes([], seconds === 12)
  }
  expect(history.since().map(({ isOutage }) => isOutage)).toEqual([false, true, true, false])
})

import { describe, expect, it, onTestFinished } from 'vitest'
import type { HealthWatch } from '../cluster/etcd/health'
import { ClusterFailure } from '../cluster/etcd/model'
import type { Replica } from '../data/replica'
import { systemClock } from '../platform/clock'
import { createStatusBoard } from './status'
import { createVenueClock } from './venue-clock'

it('reports a node’s findings to every screen', () => {
  const findings = [{ is: 'little-space', value: 0.96, limit: 0.95 }]
  const node = {
    name: 'node-1',
    endpoint: 'http://a:1',
    votes: true,
    status: { answers: true, leader: true },
    findings,
  }
  const health = { quorum: 'there', nodes: [node], onChange: () => () => {} } as unknown as HealthWatch
  const state = { revision: 1, unreadable: new Map(), settings: new Map() }
  const replica = { state, onChange: () => () => {} } as unknown as Replica
  const status = createStatusBoard(createVenueClock(systemClock))
  status.attach({ health, replica, terminalId: 'T01' })
  expect(status.current).toMatchObject({ phase: 'selling', nodes: [{ name: 'node-1', findings }] })
  status.close()
})

describe('on a full store', () => {
  function openBoard(terminalId: string) {
    let nowMs = 0
    const clock = { ...systemClock, now: () => nowMs }
    let tellHealth = () => {}
    const onHealth = (listener: () => void) => {
      tellHealth = listener
      return () => {}
    }
    const health = { quorum: 'there', nodes: [], onChange: onHealth } as unknown as HealthWatch
    const quorumIs = (quorum: HealthWatch['quorum'], answering: boolean[] = []) => {
      const nodes = answering.map(answers => ({
        endpoint: 'a',
        votes: true,
        status: { answers },
        findings: [],
      }))
      Object.assign(health, { quorum, nodes })
      tellHealth()
    }
    const presences = new Map([
      ['T01', { runsNodes: true }],
      ['T02', {}],
    ])
    let tell = (_: unknown) => {}
    const onChange = (listener: typeof tell) => {
      tell = listener
      return () => {}
    }
    const replica = {
      state: { revision: 1, unreadable: new Map(), presences, settings: new Map() },
      onChange,
    } as unknown as Replica
    const status = createStatusBoard(createVenueClock(clock))
    onTestFinished(status.close)
    status.attach({ health, replica, terminalId })
    const lose = (id: string) => {
      presences.delete(id)
      tell({ presences: new Set([id]), anew: true })
    }
    lose('T09')
    function beat(failure?: ClusterFailure) {
      nowMs += 60_000
      status.beat(failure ? { confirmed: false, failure } : { confirmed: true, ms: 1, revision: 1 })
    }
    return { status, lose, beat, quorumIs }
  }
  const full = new ClusterFailure('outcome-unknown', 'space exceeded', 'no-space')
  const late = new ClusterFailure('outcome-unknown', 'deadline exceeded')

  it('is still full when the nodes answer again', () => {
    const { status, beat, quorumIs } = openBoard('T01')
    beat(full)
    quorumIs('lost')
    beat(late)
    quorumIs('there')
    expect(status.current.phase).toBe('full')
  })

  it.each([
    [[true, true, false], 'full'],
    [[true, false, false], 'no-quorum'],
  ])('with the nodes answering %j during an election, reports %s', (answering, phase) => {
    const { status, beat, quorumIs } = openBoard('T01')
    beat(full)
    beat(late)
    quorumIs('lost', answering)
    expect(status.current.phase).toBe(phase)
  })

  it('keeps the time at which selling stopped, even if the reason changes', () => {
    const { status, beat } = openBoard('T01')
    for (const failure of [full, late, full]) beat(failure)
    expect(status.current).toMatchObject({
      phase: 'full',
      since: '1970-01-01T00:01:00.000Z',
      wasStoppedAtStart: true,
    })
    for (const failure of [undefined, full]) beat(failure)
    expect(status.current.since).toBe('1970-01-01T00:05:00.000Z')
    expect(status.current.wasStoppedAtStart).toBeUndefined()
  })

  it.each([
    ['T01', undefined, false],
    ['T02', full, false],
    ['T02', undefined, true],
  ])(
    '%s reports the till that runs the nodes as closed only if it could have kept its presence',
    (id, failure, isClosed) => {
      const { status, lose, beat } = openBoard(id)
      beat(failure)
      lose('T01')
      expect(status.current.nodesAt).toEqual({ terminalId: 'T01', isClosed })
    },
  )
})

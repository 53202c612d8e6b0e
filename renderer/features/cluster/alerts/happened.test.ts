import { expect, it } from 'vitest'
import type { TerminalStatus } from '#shared/base/system-contract'
import { copy, leader, topologyOf } from '../../computers/example-topologies'
import { happened, happenedToComputers } from './happened'

const status = (phase: TerminalStatus['phase'], silent: string[] = []): TerminalStatus => ({
  phase,
  since: '2031-05-01T19:00:00Z',
  revision: 1,
  welcomeRevision: 1,
  unreadable: 0,
  clockDeviations: [],
  nodes: ['a', 'b', 'c'].map(name => ({
    name,
    endpoint: `http://${name}:1`,
    leader: false,
    answers: !silent.includes(name),
  })),
})

it('reports that a node is unreachable and that selling continues', () => {
  expect(happened(status('selling'), status('selling', ['b']))).toEqual([
    { about: 'http://b:1', tone: 'warn', says: 'b is unreachable. You can keep selling.' },
  ])
  expect(happened(status('selling', ['b']), status('selling'))).toEqual([
    { about: 'http://b:1', tone: 'ok', says: 'b is back online.' },
  ])
})

it('reports when selling stops and when it resumes', () => {
  expect(happened(status('electing', ['b']), status('no-quorum', ['b', 'c']))).toMatchObject([
    { tone: 'danger' },
    { says: 'c is unreachable.' },
  ])
  expect(happened(status('selling', ['b']), status('selling', ['b', 'c']))).toMatchObject([
    { says: 'c is unreachable.' },
  ])
  expect(happened(status('no-quorum'), status('selling'))).toMatchObject([{ tone: 'ok' }])
})

it('reports a node’s finding only once, even if its figures change', () => {
  const slow = (value: number) => {
    const { nodes, ...rest } = status('selling')
    return {
      ...rest,
      nodes: nodes.map(node => ({ ...node, findings: [{ is: 'slow-disk' as const, value }] })),
    }
  }
  expect(happened(status('selling'), slow(700))).toMatchObject([
    { tone: 'warn', says: 'Disk writes on a, b and c are taking 700 ms' },
  ])
  expect(happened(slow(700), slow(800))).toEqual([])
})

it('reports nothing at start-up or when nothing relevant has changed', () => {
  expect(happened(undefined, status('selling', ['b']))).toEqual([])
  expect(happened(status('starting'), status('selling', ['b']))).toEqual([])
  expect(happened(status('selling'), status('electing'))).toEqual([])
})

it('relies on the computers’ status rather than a single failed request to a node', () => {
  expect(happened(status('selling'), status('electing', ['b']), true)).toEqual([])
  const [well, dead] = [true, false].map(isOn => topologyOf('copy', [leader, { ...copy, isOn }]))
  expect(happenedToComputers(well, dead)).toMatchObject([
    { says: 'Foyer is unreachable. You can keep selling.' },
  ])
  expect(happenedToComputers(dead, well)).toMatchObject([{ says: 'Foyer is back online.' }])
})

it('does not report nodes that pause while space is reclaimed', () => {
  const pausing = { ...status('selling', ['b']), isMakingRoom: true }
  expect([...happened(status('selling'), pausing), ...happened(pausing, status('selling'))]).toEqual([])
})

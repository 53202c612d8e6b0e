import { expect, it } from 'vitest'
import type { HealthWatch } from '../cluster/health'
import type { Replica } from '../replica'
import { systemClock } from './clock'
import { createStatusBoard } from './status'

it('tells every screen what is found with a node', () => {
  const findings = [{ is: 'little-space', value: 0.96, limit: 0.95 }]
  const node = {
    name: 'node-1',
    endpoint: 'http://a:1',
    votes: true,
    status: { answers: true, leader: true },
    findings,
  }
  const health = { quorum: 'there', nodes: [node], onChange: () => () => {} } as unknown as HealthWatch
  const state = { revision: 1, unreadable: new Map() }
  const replica = { state, onChange: () => () => {} } as unknown as Replica
  const status = createStatusBoard(systemClock)
  status.attach({ health, replica, terminalId: 'T01' })
  expect(status.current).toMatchObject({ phase: 'selling', nodes: [{ name: 'node-1', findings }] })
  status.close()
})

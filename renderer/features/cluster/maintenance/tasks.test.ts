import { expect, it } from 'vitest'
import { canBeDone, groups, tasksIn } from './tasks'

it.each([
  ['this-till', ['resize', 'replace', 'stop', 'start']],
  ['inviting-till', []],
  ['computers', []],
  ['others', ['add-member', 'remove-member']],
] as const)('offers the right tasks for nodes run by %s: %j', (runBy, offered) => {
  expect(groups.nodes.filter(task => canBeDone(task, runBy))).toEqual(offered)
  expect(canBeDone('make-room', runBy)).toBe(true)
})

it('offers a single node no task that relies on other nodes', () => {
  const alone = {
    runBy: 'this-till' as const,
    nodes: [{ name: 'a', answers: true, votes: true, findings: [] }],
  }
  expect(tasksIn('practice', alone)).toEqual(['make-room'])
  expect(tasksIn('nodes', alone)).toEqual(['resize', 'start'])
  expect(tasksIn('advanced', alone)).toEqual(['defragment', 'compact', 'disarm'])
})

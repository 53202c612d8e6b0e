import { expect, it } from 'vitest'
import { canBeDone, groups } from './tasks'

it.each([
  ['this-till', ['resize', 'replace', 'stop', 'start']],
  ['inviting-till', []],
  ['computers', []],
  ['others', ['add-member', 'remove-member']],
] as const)('offers the right tasks for nodes run by %s: %j', (runBy, offered) => {
  expect(groups.nodes.filter(task => canBeDone(task, runBy))).toEqual(offered)
  expect(canBeDone('make-room', runBy)).toBe(true)
})

import { expect, it } from 'vitest'
import { mayFail } from './may-fail'

const on = (...computers: (string | undefined)[]) => computers.map(computer => ({ answers: true, computer }))
const silent = { answers: false, computer: 'x' }

it.each([
  ['three nodes on three computers', on('a', 'b', 'c'), { computers: 1, nodes: 1 }],
  ['five on five', on('a', 'b', 'c', 'd', 'e'), { computers: 2, nodes: 2 }],
  ['three on one', on('a', 'a', 'a'), { computers: 0, nodes: 1 }],
  ['five, two of them on one', on('a', 'a', 'b', 'c', 'd'), { computers: 1, nodes: 2 }],
  ['five, three of them on one', on('a', 'a', 'a', 'b', 'c'), { computers: 0, nodes: 2 }],
  ['one', on('a'), { computers: 0, nodes: 0 }],
  ['three of which one is silent', [...on('a', 'b'), silent], { computers: 0, nodes: 0 }],
  ['three of which two are silent', [...on('a'), silent, silent], { computers: -1, nodes: -1 }],
  ['three whose computers nobody knows', on(undefined, undefined, undefined), { computers: 1, nodes: 1 }],
  ['none', [], { computers: -1, nodes: -1 }],
])('counts the failures that can be tolerated with %s', (_, voters, expected) => {
  expect(mayFail(voters)).toEqual(expected)
})

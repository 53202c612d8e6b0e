import { expect, it } from 'vitest'
import { accountProblems } from './account'

const right = { name: 'Zoë 🎭', username: 'נועה', password: 'correct horse' }

it.each([
  [{}, []],
  [{ name: '  ' }, ['name']],
  [{ name: '\u200b\u202e' }, ['name']],
  [{ name: 'n'.repeat(121) }, ['name']],
  [{ username: '\u2066', password: 'short' }, ['username', 'password']],
  [{ username: 'u'.repeat(10_000) }, ['username']],
  [{ password: 'p'.repeat(201) }, ['password']],
])('reports the invalid fields of an account: %j', (change, fields) => {
  expect(Object.keys(accountProblems({ ...right, ...change }))).toEqual(fields)
})

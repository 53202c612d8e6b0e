import { expect, it } from 'vitest'
import { accessFrom, emptyDraft, problemsIn } from './draft'

it.each([
  ['', ['endpoints']],
  ['10.0.0.1:2379', ['endpoints']],
  ['http://10.0.0.1', ['endpoints']],
  ['http://a:2379 http://b', ['endpoints']],
  ['https://foyer:2379, https://[fe80::1]:2379', []],
])('accepts %j as the addresses, or reports the invalid field', (endpoints, wrong) => {
  expect(Object.keys(problemsIn({ ...emptyDraft, endpoints }))).toEqual(wrong)
})

it('requires the username and password together', () => {
  const draft = { ...emptyDraft, endpoints: 'http://a:2379' }
  expect(Object.keys(problemsIn({ ...draft, username: 'till' }))).toEqual(['password'])
  expect(Object.keys(problemsIn({ ...draft, password: 'secret' }))).toEqual(['username'])
})

it('omits empty fields', () => {
  expect(
    accessFrom({ ...emptyDraft, endpoints: ' http://a:2379,\nhttp://b:2379 ', authority: 'PEM' }),
  ).toEqual({
    endpoints: ['http://a:2379', 'http://b:2379'],
    namespace: 'ticketcd/',
    authority: 'PEM',
  })
})

import { expect, it } from 'vitest'
import { follower, houseOf, leader, onlyTill } from '../../computers/example-houses'
import { inComputers } from './house-answers'

const fine = { question: '', value: '1 node', evidence: 'Everything is safe.', tone: 'ok' } as const
const ofNodes = { sells: fine, backup: fine, mayFail: { ...fine, tone: 'neutral' } } as const

it.each([
  ['No spare', houseOf('one', [leader])],
  ['No spare', houseOf('one', [leader, onlyTill])],
  ['A copy', houseOf('copy', [leader, { role: 'copy' }])],
  ['1 computer', houseOf('three', [leader, follower, follower])],
  ['No spare left', houseOf('three', [leader, follower, { isOn: false }])],
  ['1 node', houseOf('others', [])],
])('answers whether there is a spare with “%s”', (value, house) => {
  expect(inComputers(ofNodes, house, 'UTC').mayFail.value).toBe(value)
})

it('does not reassure while the only copy is on a silent computer', () => {
  const house = houseOf('one', [{ isOn: false }, onlyTill], {
    stop: { is: 'switch-on', names: ['Office'], needed: 1 },
  })
  expect(inComputers(ofNodes, house, 'UTC')).toMatchObject({
    sells: { value: 'No', evidence: 'Switch on Office. Selling then starts by itself.' },
    backup: { tone: 'warn', evidence: 'It may lie only on Office.' },
  })
})

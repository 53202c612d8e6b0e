import { expect, it } from 'vitest'
import { judge } from './version'

it('accepts an old etcd for a demo, but never with users', () => {
  expect(judge('3.5.33', true)).toEqual({ version: '3.5.33', belowFloor: false })
  expect(judge('3.4.23', false)).toEqual({ version: '3.4.23', belowFloor: true })
  expect(judge('3.5.29', true)).toEqual({
    version: '3.5.29',
    belowFloor: true,
    problem: { code: 'too-old-for-users', detail: '3.5.29' },
  })
})

it.each(['3.5.30', '3.6.13', '3.7.0'])('lets a venue with users sell on etcd %s, with a warning', version => {
  expect(judge(version, true)).toEqual({ version, belowFloor: false, usersReadTooMuch: true })
  expect(judge(version, false)).toEqual({ version, belowFloor: false })
})

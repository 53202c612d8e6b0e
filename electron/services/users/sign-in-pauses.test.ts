import { expect, it } from 'vitest'
import { createSignInPauses } from './sign-in-pauses'

const waitFor = (pauses: ReturnType<typeof createSignInPauses>, username: string): number => {
  try {
    pauses.check(username)
    return 0
  } catch (refusal) {
    return (refusal as { data: { retryAfterMs: number } }).data.retryAfterMs
  }
}

it('allows five failures, then doubles the pause for that username only, until it signs in', () => {
  let now = 0
  const pauses = createSignInPauses({ monotonic: () => now })
  const fail = () => pauses.failed('mira')
  for (let slip = 0; slip < 4; slip++) fail()
  expect(waitFor(pauses, 'mira')).toBe(0)
  fail()
  expect(waitFor(pauses, 'mira')).toBe(5_000)
  expect(waitFor(pauses, 'tomas')).toBe(0)
  now += 5_000
  expect(waitFor(pauses, 'mira')).toBe(0)
  fail()
  expect(waitFor(pauses, 'mira')).toBe(10_000)
  for (let guess = 0; guess < 20; guess++) fail()
  expect(waitFor(pauses, 'mira')).toBe(300_000)
  pauses.succeeded('mira')
  expect(waitFor(pauses, 'mira')).toBe(0)
})

it('starts a count again after an hour, and keeps at most 50,000 counts', () => {
  let now = 0
  const pauses = createSignInPauses({ monotonic: () => now })
  for (let minute = 0; minute <= 60; minute++) {
    now = minute * 60_000
    pauses.failed('shared address')
    expect(waitFor(pauses, 'shared address') > 0).toBe(minute >= 4 && minute < 60)
  }
  for (let guess = 0; guess < 5; guess++) pauses.failed('shared address')
  for (let name = 0; name <= 50_000; name++) pauses.failed(`${name}`)
  expect(waitFor(pauses, 'shared address')).toBe(0)
})

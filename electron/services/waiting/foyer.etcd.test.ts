import { expect, it } from 'vitest'
import { minuteMs, soldOutNight, stepOn } from '../../tools/testing/sold-out-night'
import { seats, type TestTerminal } from '../../tools/testing/terminal'
import { readFigures } from './views'

let till: TestTerminal
const { night, inMinutes, enter, refund, walkIn, rows, served } = soldOutNight(started => {
  till = started
})

it('keeps a latecomer’s places until people in the foyer need them', async () => {
  const ada = await enter('Ada')
  const ben = await enter('Ben')
  await enter('Cleo', { count: 4, isHere: true })
  await refund('hall', [3])
  await served()
  await till.waiting.noteCall(till.seller, { ...stepOn(ada), outcome: 'coming' })
  night.nowMs = night.startMs - 10 * minuteMs
  expect(await served()).toEqual(['Ada coming', 'Ben waiting', 'Cleo waiting'])
  expect((await readFigures(till)).lists).toMatchObject([
    { places: 5, foyer: { from: inMinutes(-30, night.startMs), places: 4 } },
  ])
  await till.waiting.setHere(till.seller, { ...stepOn(ben), isHere: true })
  expect(await served()).toEqual(['Ada lapsed', 'Ben to-call', 'Cleo waiting'])
  expect((await rows())[0]?.lapse).toEqual({ at: inMinutes(0), why: 'coming' })
  expect((await readFigures(till)).lists).toMatchObject([{ toCall: 0, toCallOut: 1 }])
})

it('releases only as many late reservations as the foyer needs, and gives a customer who phones five more minutes', async () => {
  const late = [await enter('Ada', { count: 2 }), await enter('Ben', { count: 4 }), await enter('Cy')]
  await refund('floor', [0, 1, 2, 3, 4, 5, 6])
  await served()
  const ring = (username: string) =>
    till.waiting.noteCall(till.seller, { ...stepOn(username), outcome: 'coming' })
  for (const username of late) await ring(username)
  night.nowMs = night.startMs - 14 * minuteMs
  await ring(late[2] ?? '')
  expect((await rows())[2]?.offer?.until).toBe(inMinutes(5))
  await enter('Di', { count: 4, isHere: true })
  expect(await served()).toEqual(['Ada coming', 'Ben lapsed', 'Cy coming', 'Di to-call'])
})

it('keeps an offer until the start if its customer has arrived', async () => {
  const ada = await enter('Ada')
  await enter('Ben', { isHere: true })
  await refund('hall', [3])
  await served()
  await till.waiting.setHere(till.seller, { ...stepOn(ada), isHere: true })
  night.nowMs = night.startMs - minuteMs
  expect(await served()).toEqual(['Ada coming', 'Ben waiting'])
})

it('gives the foyer the places of a customer who arrived and then left', async () => {
  const ada = await enter('Ada')
  await enter('Ben', { isHere: true })
  await refund('hall', [3])
  await served()
  for (const isHere of [true, false]) await till.waiting.setHere(till.seller, { ...stepOn(ada), isHere })
  night.nowMs = night.startMs - 10 * minuteMs
  expect(await served()).toEqual(['Ada lapsed', 'Ben to-call'])
  night.nowMs += 6 * minuteMs
  await served()
  expect((await readFigures(till)).lists).toMatchObject([{ missedInFoyer: 1 }])
})

it('ends offers when the doors open, and then serves only the foyer', async () => {
  const ada = await enter('Ada')
  await enter('Ben')
  await enter('Cleo', { isHere: true })
  night.nowMs = night.startMs - 50 * minuteMs
  await refund('hall', [3])
  await served()
  expect((await rows())[0]?.offer?.until).toBe(inMinutes(-30, night.startMs))
  night.nowMs = night.startMs - 30 * minuteMs
  expect(await served()).toEqual(['Ada lapsed', 'Ben waiting', 'Cleo to-call'])
  expect((await rows())[2]?.offer?.until).toBe(inMinutes(5))
  await refund('hall', [4, 5])
  expect(await walkIn(seats(4))).toBe('none')
  await till.waiting.setHere(till.seller, { ...stepOn(ada), isHere: true })
  expect(await served()).toEqual(['Ada to-call', 'Ben waiting', 'Cleo to-call'])
})

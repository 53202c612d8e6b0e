import { expect, it } from 'vitest'
import { businessDays } from '#shared/base/business-day'
import { dueAfterTakeOver, dueAt, outdated } from './rotation'

const time = businessDays('Europe/Lisbon', '04:00')
const dayOf = (at: number) => time(at).day
const hour = 3_600_000
const now = Date.parse('2026-11-20T12:00:00Z')

it('keeps the last 24 backups, one a day for 14 days and one a week for 8 weeks, however long it runs', () => {
  let backups: { at: number; isGood: boolean }[] = []
  for (let n = 0; n < 24 * 7 * 12; n++) {
    backups.push({ at: now + n * hour, isGood: true })
    const gone = outdated(backups, dayOf)
    backups = backups.filter(one => !gone.includes(one))
  }
  const last = Math.max(...backups.map(({ at }) => at))
  const ages = backups.map(({ at }) => (last - at) / hour)
  expect(ages.filter(age => age < 24)).toHaveLength(24)
  expect(new Set(backups.map(({ at }) => dayOf(at)).filter(day => day > dayOf(last) - 14)).size).toBe(14)
  expect(Math.max(...ages)).toBeGreaterThan(7 * 24 * 6)
  expect(backups.length).toBeLessThanOrEqual(24 + 14 + 8)
})

it('does not let backups that are dated in the future push out the real ones', () => {
  const hourly = (from: number, length: number) =>
    Array.from({ length }, (_, n) => ({ at: from + n * hour, isGood: true }))
  const [real, future] = [hourly(now - 23 * hour, 24), hourly(now + 5 * 365 * 24 * hour, 24 * 70)]
  const gone = outdated([...real, ...future], dayOf, now)
  expect(gone.filter(one => real.includes(one))).toEqual([])
  expect(future.length - gone.length).toBeLessThanOrEqual(24 + 14 + 8)
})

it('keeps each day’s last backup, which covers the whole evening', () => {
  const day = Array.from({ length: 30 }, (_, n) => ({ at: now + n * hour, isGood: true }))
  const [gone] = outdated(day, dayOf)
  expect(gone).toBeDefined()
  const evening = day.find(({ at }) => at === Date.parse('2026-11-21T03:00:00Z'))
  expect(outdated(day, dayOf)).not.toContain(evening)
})

it('prefers the last verified backup of a day or week to a later unverified one', () => {
  const days = Array.from({ length: 60 }, (_, day) => now - day * 24 * hour)
  const good = days.map(at => ({ at, isGood: true }))
  const untried = days.map(at => ({ at: at + hour, isGood: false }))
  const gone = outdated([...good, ...untried], dayOf)
  const stayed = good.filter(one => !gone.includes(one))
  expect(stayed.slice(0, 14)).toEqual(good.slice(0, 14))
  expect(stayed.length).toBeGreaterThan(14 + 4)
  expect(untried.filter(one => !gone.includes(one))).toEqual(untried.slice(0, 12))
})

it('keeps the last good backup, however many bad ones follow it', () => {
  const good = { at: now - 100 * 24 * hour, isGood: true }
  const broken = Array.from({ length: 100 }, (_, n) => ({ at: now - n * 24 * hour, isGood: false }))
  const gone = outdated([good, ...broken], dayOf)
  expect(gone).not.toContain(good)
  expect(gone.length).toBeGreaterThan(60)
})

it('is due every hour and at the end of the business day, but not while the till is starting up', () => {
  expect(dueAt(now, undefined, dayOf)).toBe(now + 15 * 60_000)
  expect(dueAt(now, now + 2 * hour, dayOf)).toBe(now + 3 * hour)
  expect(dueAt(now, now - 5 * hour, dayOf)).toBe(now + 15 * 60_000)
  const late = Date.parse('2026-11-21T03:30:00Z')
  const due = dueAt(now, late, dayOf)
  expect(new Date(due).toISOString()).toMatch(/^2026-11-21T04:0[56]/)
})

it('is due once, two minutes after a failover', () => {
  expect(dueAfterTakeOver(now - hour, now - 1, now)).toBe(now + 120_000)
  expect(dueAfterTakeOver(now + hour, undefined, now)).toBe(now + hour + 120_000)
  expect(dueAfterTakeOver(now - hour, now + 120_000, now)).toBe(Number.POSITIVE_INFINITY)
})

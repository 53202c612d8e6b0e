import { describe, expect, it } from 'vitest'
import { CommandFailure } from '../command'
import { completeSettings, settingsFromFlags } from './settings'

const today = '2026-11-20'
const refusalOf = (said: Record<string, unknown>): CommandFailure => {
  try {
    completeSettings(said, today)
  } catch (error) {
    if (error instanceof CommandFailure) return error
    throw error
  }
  throw new Error('it was not refused')
}

describe('settings', () => {
  it('come from flags named after them', () => {
    const flags = { 'admin-probability': '0.5', types: 'Talk, Film', from: '2026-01-01', 'price-min': '7.5' }
    expect(settingsFromFlags({ ...flags, json: true, 'data-dir': '/elsewhere' })).toEqual({
      adminProbability: 0.5,
      types: ['Talk', 'Film'],
      from: '2026-01-01',
      priceMin: 7.5,
    })
  })

  it('default to the 90 days up to today', () => {
    expect(completeSettings({}, today)).toMatchObject({ events: 200, from: '2026-08-22', to: today })
    expect(completeSettings({ to: '2026-03-01' }, today)).toMatchObject({ from: '2025-12-01' })
  })

  it.each([
    [{ event: 3 }, /^populate has no setting event\. The available settings are events, users/],
    [{ events: 1.5 }, /^--events takes an? /],
    [{ events: Number.NaN }, /^--events takes an? /],
    [{ adminProbability: 1.1 }, /^--admin-probability takes an? /],
    [{ types: [] }, /^--types takes an? /],
    [{ ticketTypes: ['pink', 'dark blue'] }, /^--ticket-types takes an? /],
    [{ currency: 'euro' }, /^--currency takes an? /],
    [{ timeZone: 'Europe/Atlantis' }, /^--time-zone takes a time zone such as/],
    [{ password: 'short' }, /^--password takes 8 to 200 characters\.$/],
    [{ from: '2026-11-21' }, /--from 2026-11-21 is not before --to 2026-11-20/],
    [{ to: 'tomorrow' }, /^--to takes an? /],
    [{ priceMin: 10, priceMax: 5 }, /--price-min is above --price-max/],
    [{ ticketsMin: 10, ticketsMax: 5 }, /--tickets-min is above --tickets-max/],
    [{ events: 0 }, /purchases need events/],
  ])('%o are rejected with an explanation', (said, sentence) => {
    expect(refusalOf(said).message).toMatch(sentence)
    expect(refusalOf(said).exitStatus).toBe(2)
  })

  it('do not treat an empty string as zero', () => {
    expect(refusalOf(settingsFromFlags({ users: '' })).message).toMatch(/^--users takes an? /)
  })
})

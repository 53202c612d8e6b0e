import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { newId } from '#shared/base/ids'
import { aggregate } from './aggregate'
import { chainHash } from './audit-chain'
import { keyspace, kindOf, problemWith, slotPart } from './index'

const event = {
  eventId: 'e1',
  name: 'Evensong',
  slug: 'evensong',
  description: '',
  location: 'Hall',
  type: 'Concert',
  start: '2026-12-01T19:00:00Z',
  venueId: 'house',
  status: 'on-sale' as const,
  currency: 'EUR',
}

const plain = {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
} as const

describe('keys', () => {
  it('split back into their parts, whatever characters a name contains', () => {
    fc.assert(
      fc.property(
        fc.string({ minLength: 1, unit: 'grapheme' }),
        fc.string({ minLength: 1 }),
        (username, eventId) => {
          const orderId = newId()
          const key = keyspace.purchase.key(username, eventId, orderId)
          expect(key).toMatch(/^purchase:[A-Za-z0-9._%-]+:[A-Za-z0-9._%-]+:[A-Za-z0-9._%-]+$/)
          expect(keyspace.purchase.parts(key)).toEqual([username, eventId, orderId])
        },
      ),
    )
  })

  it('sort slots as numbers', () => {
    expect([9, 10, 100].map(slotPart).sort()).toEqual(['000009', '000010', '000100'])
  })

  it('are recognised by kind, and other keys are not', () => {
    expect(kindOf('event:e1')).toBe(keyspace.event)
    expect(kindOf('config:selling')?.key()).toBe('config:selling')
    expect(kindOf('config:unheard-of')).toBeUndefined()
    expect(kindOf('event:e1:more')).toBeUndefined()
    expect(kindOf('search:text:some')).toBeUndefined()
  })
})

describe('values', () => {
  it('carry their version and round-trip unchanged, including unknown fields', () => {
    const text = keyspace.event.encode({ ...event, colour: 'red' })
    expect(JSON.parse(text)).toMatchObject({ v: 1, colour: 'red' })
    expect(keyspace.event.decode(text)).toMatchObject({ ok: true, readOnly: false, value: { colour: 'red' } })
  })

  it('that fail validation are never written', () => {
    expect(() => keyspace.event.encode({ ...event, currency: 'euro' })).toThrow()
  })

  it.each([
    ['not json', '{', 'not-json'],
    ['another shape', '{"v":1,"name":7}', 'wrong-shape'],
    ['no version', '{"name":"x"}', 'wrong-shape'],
    ['a newer version of another shape', '{"v":99,"titel":"x"}', 'newer-version'],
  ])('report what is wrong with %s', (_, text, problem) => {
    expect(problemWith('event:e1', text)).toMatchObject({ problem })
  })

  it('of an older version are upgraded step by step, and written in the current version', () => {
    const kind = aggregate('note', ['id'], z.looseObject({ steps: z.string() }), {
      ...plain,
      version: 3,
      upgrade: ({ steps = '', ...rest }, from) => ({ ...rest, steps: `${steps}${from}` }),
    })
    const decoded = kind.decode('{"v":1,"kept":true}')
    expect(decoded.ok && kind.encode(decoded.value)).toBe('{"v":3,"steps":"12","kept":true}')
    expect(kind.decode('{"v":3,"steps":""}')).toMatchObject({ value: { steps: '' }, readOnly: false })
    expect(kind.decode('{"v":4,"steps":""}')).toMatchObject({ readOnly: true })
  })

  it('are written in the oldest version that can hold them, but never below their own', () => {
    const kind = aggregate('note', ['id'], z.looseObject({ tags: z.array(z.string()) }), {
      ...plain,
      version: 2,
      upgrade: ({ tag, ...rest }) => ({ ...rest, tags: [tag] }),
      downgrade: ({ tags, ...rest }) =>
        Array.isArray(tags) && tags.length === 1 ? { ...rest, tag: tags[0] } : undefined,
    })
    expect(kind.encode({ tags: ['a'] })).toBe('{"v":1,"tag":"a"}')
    expect(kind.encode({ v: 1, tags: ['a', 'b'] })).toBe('{"v":2,"tags":["a","b"]}')
    for (const text of ['{"v":1,"tag":"a"}', '{"v":2,"tags":["a"]}']) {
      const decoded = kind.decode(text)
      expect(decoded.ok && kind.encode(decoded.value)).toBe(text)
    }
  })

  it('with an unknown enum member read it as "other" if the enum allows, and are read-only', () => {
    const block = { v: 1, state: 'block', kind: 'sponsor', reason: '', by: 'ines' }
    expect(keyspace.claim.decode(JSON.stringify(block))).toMatchObject({
      value: { kind: 'other' },
      readOnly: true,
    })
    const postponed = JSON.stringify({ v: 1, ...event, status: 'postponed' })
    expect(keyspace.event.decode(postponed)).toMatchObject({ value: { status: 'other' }, readOnly: true })
    expect(keyspace.claim.decode(JSON.stringify({ ...block, state: 'lent' }))).toMatchObject({ ok: false })
  })

  it('of a newer version are read but not edited', () => {
    const value = JSON.stringify({ ...event, v: 99 })
    const kv = { key: 'event:e1', value, createRevision: 1, modRevision: 1, version: 1, leaseId: undefined }
    expect(keyspace.event.read(kv).name).toBe('Evensong')
    expect(() => keyspace.event.edit(kv)).toThrow('UPDATE_NEEDED')
  })
})

describe('the audit chain', () => {
  const record = {
    n: 1,
    terminalId: 'T01',
    at: '2026-12-01T19:00:00Z',
    actor: 'mira',
    action: 'sale',
    subject: 'order:1',
    detail: { totalMinor: 100, at: 'here' },
    previousHash: '',
  }

  it('does not depend on the order in which fields were written, nor on the stored version', () => {
    const { detail, ...rest } = record
    expect(chainHash({ detail: { at: 'here', totalMinor: 100 }, ...rest, v: 1 })).toBe(chainHash(record))
  })

  it('changes with any field', () => {
    expect(chainHash({ ...record, detail: { totalMinor: 101, at: 'here' } })).not.toBe(chainHash(record))
    expect(chainHash({ ...record, previousHash: 'x' })).not.toBe(chainHash(record))
  })
})

import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { StoredTerminal } from '../../../data/keyspace'
import {
  type Heard,
  packStatement,
  publicHalfOf,
  signatureOf,
  unpackStatement,
} from '../../../terminal/discovery/messages'
import { isTrusted } from '../../../terminal/discovery/trust'
import {
  choiceAfter,
  decisionIn,
  type Encounter,
  encounterOf,
  statusOf,
  textOf,
  tillsToInvite,
} from './rules'
import { newExchangeKey } from './sealing'

const newKey = () => generateKeyPairSync('ed25519').privateKey
const [ines, thief] = [newKey(), newKey()]
const admins = new Map([[publicHalfOf(ines), 'ines']])

const till = (cluster: string, more: Partial<Heard> = {}): Heard => ({
  nonce: '',
  venue: '',
  terminalId: 'T01',
  host: cluster,
  address: '',
  key: '',
  vouches: [],
  cluster,
  isSelling: true,
  exchangeKey: cluster,
  ...more,
})
/** What the only till of one cluster knows about the only till of the other. */
const at = (cluster: 'a' | 'b', choice?: Encounter['choice'], theirs?: Heard['choice']): Encounter => {
  const other = cluster === 'a' ? 'b' : 'a'
  return { cluster, other, ours: [], theirs: [till(other, { choice: theirs })], choice }
}
function chosen(encounter: Encounter, keepsThis: boolean, key: KeyObject = ines) {
  const decision = decisionIn(encounter, keepsThis, encounter.cluster)
  const signature = signatureOf('choice', textOf(decision), key)
  return { ...decision, userKey: publicHalfOf(key), signature, by: 'ines' }
}

describe('a till that is starting', () => {
  it('waits, unless its cluster is selling or has been chosen', () => {
    const isHeld = (encounter: Encounter) => statusOf(encounter, true).isStopped
    expect(isHeld(at('a'))).toBe(true)
    expect(isHeld({ ...at('a'), ours: [till('a', { isSelling: false })] })).toBe(true)
    expect(isHeld({ ...at('a'), ours: [till('a')] })).toBe(false)
    expect(isHeld(at('a', chosen(at('a'), true)))).toBe(false)
    expect(isHeld(at('a', chosen(at('a'), false)))).toBe(true)
  })
})

describe('a choice', () => {
  const keepB = chosen(at('b'), true)

  it('stops and invites only once both clusters state it', () => {
    expect(statusOf(at('a', undefined, keepB), false).isStopped).toBe(false)
    expect(statusOf(at('a', keepB), false)).toMatchObject({ isStopped: false, choice: { state: 'waiting' } })
    expect(tillsToInvite(at('b', keepB))).toEqual([])
    expect(statusOf(at('a', keepB, keepB), false).isStopped).toBe(true)
    expect(tillsToInvite(at('a', keepB, keepB))).toEqual([])
    expect(statusOf(at('b', keepB, keepB), false).isStopped).toBe(false)
    expect(tillsToInvite(at('b', keepB, keepB))).toHaveLength(1)
  })

  it('is adopted only from an admin of this cluster, unchanged, and in the same encounter', () => {
    const adopted = (choice: Heard['choice'], exchangeKey = 'a') =>
      choiceAfter(at('a', undefined, choice), exchangeKey, admins)
    expect(adopted(keepB)).toEqual(keepB)
    expect(adopted(chosen(at('b'), true, thief))).toBeUndefined()
    expect(adopted({ ...chosen(at('b'), false), keep: 'b', drop: 'a' })).toBeUndefined()
    expect(adopted(keepB, 'of a later encounter')).toBeUndefined()
  })

  it.each([true, false])(
    'is cancelled by its opposite until an admin chooses again (keeps itself: %s)',
    keeps => {
      const [ofA, ofB] = [chosen(at('a'), keeps), chosen(at('b'), keeps)]
      for (const side of [at('a', ofA, ofB), at('b', ofB, ofA)]) {
        expect(choiceAfter(side, side.cluster, admins)).toBe(side.choice)
        expect(statusOf(side, false)).toMatchObject({ isStopped: false, choice: { state: 'contradicted' } })
        expect(tillsToInvite(side)).toEqual([])
      }
      const again = chosen(at('a', ofA, ofB), keeps)
      expect(choiceAfter(at('b', ofB, again), 'b', admins)).toEqual(again)
    },
  )

  it('is forgotten when the other cluster falls silent, even if a third responds', () => {
    expect(encounterOf('a', [till('b')], at('a', keepB))?.choice).toBe(keepB)
    expect(encounterOf('a', [till('a'), till('c')], at('a', keepB))).toBeUndefined()
  })
})

describe('a response', () => {
  const record = (more: object = {}) =>
    ({ terminalId: 'T02', ticketKeys: [{ publicKey: 'key', since: '', ...more }] }) as StoredTerminal
  const vouchedBy = (user: KeyObject, key = 'key') => ({
    key: 'key',
    vouches: [{ userKey: publicHalfOf(user), signature: signatureOf('vouch', key, user) }],
  })

  it('counts with a listed key or a known user’s vouch, but never once it is revoked', () => {
    const [none, userKeys] = [{ tills: [], userKeys: admins }, admins]
    expect(isTrusted({ key: 'key', vouches: [] }, { tills: [record()] })).toBe(true)
    expect(isTrusted(vouchedBy(ines), none)).toBe(true)
    expect(isTrusted(vouchedBy(thief), none)).toBe(false)
    expect(isTrusted(vouchedBy(ines, 'another till’s key'), none)).toBe(false)
    expect(isTrusted(vouchedBy(ines), { tills: [record({ revokedAt: 'today' })], userKeys })).toBe(false)
    expect(isTrusted(vouchedBy(ines), { tills: [{ ...record(), revokedAt: 'today' }], userKeys })).toBe(false)
    expect(isTrusted(vouchedBy(ines), { tills: [record()], revokedTills: ['T02'], userKeys })).toBe(false)
  })

  it('is dropped if it was changed or is malformed', () => {
    const packet = packStatement(till('a'), ines)
    expect(unpackStatement(packet)?.key).toBe(publicHalfOf(ines))
    for (const bad of [packet.replace('true', 'false'), packet.replace(publicHalfOf(ines), 'x'), '', '\n{'])
      expect(unpackStatement(bad)).toBeUndefined()
  })

  it('carries an invitation that only one till can read', () => {
    const [inviter, invited, other] = [newExchangeKey(), newExchangeKey(), newExchangeKey()]
    const sealed = inviter.seal('the code', invited.publicKey)
    expect(invited.open(sealed, inviter.publicKey)).toBe('the code')
    expect(other.open(sealed, inviter.publicKey)).toBeUndefined()
  })
})

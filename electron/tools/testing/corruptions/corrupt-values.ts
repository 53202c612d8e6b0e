import { put } from '../../../cluster/etcd/txn'
import { storedAt } from './business'
import type { NamedCorruption } from './corruption'

/** Keys and values that are not in the format implied by the key name. */
export const corruptValues: NamedCorruption[] = [
  [
    'a value that is no JSON',
    () => ({ plant: [put('venue:house', '{"v":1')], found: ['unreadable-value venue:house'] }),
  ],
  [
    'a value of another shape',
    () => ({ plant: [put('user:ada', '{"v":1,"name":7}')], found: ['unreadable-value user:ada'] }),
  ],
  [
    'a key of no kind',
    () => ({ plant: [put('seats-left:recital', '12')], found: ['unknown-key seats-left:recital'] }),
  ],
  [
    'another way to write the key of a taken place',
    b => ({
      plant: [put('claim:recital:hall:5', storedAt(b, 'claim:recital:hall:000005'))],
      found: ['key-form claim:recital:hall:5'],
    }),
  ],
  [
    'a key with a letter in disguise',
    b => ({
      plant: [put('event:%72ecital', storedAt(b, 'event:recital'))],
      found: ['key-form event:%72ecital'],
    }),
  ],
  [
    'a value that belongs at another key',
    b => ({
      plant: [put('venue:annexe', storedAt(b, 'venue:house'))],
      found: ['key-and-value venue:annexe'],
    }),
  ],
  [
    'a logo that is not stored',
    () => ({
      plant: [put('config:branding', JSON.stringify({ v: 1, logo: '0'.repeat(32) }))],
      found: [`picture-references picture:${'0'.repeat(32)}`],
    }),
  ],
  [
    'an e-mail that the outbox has under another time',
    () => {
      const at = '2026-11-20T12:00:00.000Z'
      const times = { queuedAt: at, changedAt: at, dueAt: at }
      const message = { about: 'ann', mailId: 'a', kind: 'news', data: [], tries: 0, ...times }
      return {
        plant: [
          put('mail:ann:a', JSON.stringify({ v: 1, ...message, state: 'waiting' })),
          put('outbox:waiting:later:ann:a', '{"v":1}'),
        ],
        found: ['outbox-index mail:ann:a', 'outbox-index outbox:waiting:later:ann:a'],
      }
    },
  ],
]

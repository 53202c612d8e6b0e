import { expect, test } from 'vitest'
import { mailAddress } from './mail-address'
import { readableAddress } from './readable-address'

test.each(['Ute@bühne.example', 'ivan@пример.рф', 'jo@post.straße.example', 'xn--bhne-0ra@example.org'])(
  'shows %s as it was typed',
  typed => expect(readableAddress(mailAddress.parse(typed))).toBe(typed),
)

test.each([
  ['is broken', 'ann@xn--9.example'],
  ['would read as another domain', 'ann@xn--example-.org'],
  ['has a Cyrillic letter among Latin ones', mailAddress.parse('ann@ex\u0430mple.org')],
])('does not decode a domain that %s', (_, stored) => expect(readableAddress(stored)).toBe(stored))

import { expect, it } from 'vitest'
import { storedAddress } from './address'
import { mailingFile } from './mailing-file'
import type { Purpose } from './profile'

const consent = { isGiven: true, at: '2026-05-04T10:11:12.000Z', source: 'letter' }
const address = storedAddress({ address: '1 Quay', postalCode: 'SY8 1TP', city: 'Ludlow', country: '' })
const consenting = [
  { username: 'sum', name: '=SUM(A1) "Q"', email: 'sum@example.org', phone: '030 55501', consent },
  { username: 'ute', name: 'Müller, Ute (Chor)', ...address, consent },
  { username: 'unlisted', name: 'Ada', email: 'ada@example.org', ...address, consent },
]
const fileFor = (purpose: Purpose) =>
  mailingFile({ listed: ['said-no', 'ute', 'sum'], consenting, purpose }, { decimalMark: ',' })

it('gives a newsletter service the listed who said yes and have an address, and keeps a formula as text', () => {
  expect(fileFor('newsletter').csv.split('\r\n')).toEqual([
    'Email Address,First Name,Last Name,Full Name,Language,Consent Time,Consent Source',
    `sum@example.org,'=SUM(A1),"""Q""","'=SUM(A1) ""Q""",,2026-05-04 10:11:12,letter`,
    '',
  ])
})

it('has the fields of the address in a file for letters', () => {
  expect(fileFor('post')).toEqual({
    count: 1,
    csv: expect.stringContaining('\n1 Quay;SY8 1TP;Ludlow;;Ute;Müller;'),
  })
})

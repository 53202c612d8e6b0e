import { expect, test } from 'vitest'
import { peopleOperations } from '../api/http/people'
import { audienceContract } from '../audience/contract'
import { newCustomer } from '../customers/contract'
import { mailAddress } from './mail-address'

const rules = [
  mailAddress,
  newCustomer.shape.email,
  audienceContract.register['~orpc'].inputSchema?.shape.email,
  peopleOperations.signUp['~orpc'].inputSchema?.shape.email,
]

test.each([
  [' Ann.Lee+box@Example.org ', 'Ann.Lee+box@Example.org'],
  ['tom&sue@example.org', 'tom&sue@example.org'],
  ["o'neill@example.org", "o'neill@example.org"],
  ['ute@bühne.example.org', 'ute@xn--bhne-0ra.example.org'],
  ['ute@BÜHNE.example.org', 'ute@xn--bhne-0ra.example.org'],
  ['ivan@пример.рф', 'ivan@xn--e1afmkfd.xn--p1ai'],
  ['ann@example', undefined],
  ['ann@example.c', undefined],
  ['ann..lee@example.org', undefined],
  ['ann@bühne.example/path', undefined],
  ['Ann <ann@example.org>', undefined],
  ['ann@example.org,bob@example.org', undefined],
  ['ann@example.org\r\nBcc: bob@example.org', undefined],
  [`${'a'.repeat(243)}@example.org`, undefined],
])('mail, counter, kiosk and API all read %j as %s', (typed, read) => {
  expect(rules.map(rule => rule?.safeParse(typed).data)).toEqual(rules.map(() => read))
})

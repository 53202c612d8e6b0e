import { expect, it } from 'vitest'
import { readShopAddress } from './address'

it.each([
  [' HTTPS://Tickets.Example.org:443/ ', 'https://tickets.example.org'],
  ['tickets.example.org:8443', 'https://tickets.example.org:8443'],
  ['bühne.example', 'https://xn--bhne-0ra.example'],
])('reads %j as %s', (typed, address) => {
  expect(readShopAddress(typed)).toEqual({ address })
})

it.each([
  ['', 'not-an-address'],
  ['tickets', 'not-an-address'],
  ['https://tickets.\nexample.org', 'not-an-address'],
  ['https://a"b.example.org', 'not-an-address'],
  ['http://tickets.example.org', 'not-https'],
  ['https://ann:secret@example.org', 'has-password'],
  ['example.org/tickets', 'has-path'],
  ['https://example.org?shop', 'has-path'],
])('refuses %j as %s', (typed, problem) => {
  expect(readShopAddress(typed)).toEqual({ problem })
})

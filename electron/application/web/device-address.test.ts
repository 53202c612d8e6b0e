import { expect, it } from 'vitest'
import { deviceAddress } from './device-address'

it.each([
  ['a phone in the house', '192.0.2.7', undefined, '192.0.2.7'],
  ['a phone that names another address', '192.0.2.7', ['192.0.2.8'], '192.0.2.7'],
  ['a guest behind the proxy', '127.0.0.1', ['198.51.100.4'], '198.51.100.4'],
  ['one who names another address', '::ffff:127.0.0.1', ['192.0.2.8, 198.51.100.4'], '198.51.100.4'],
  ['one who does so in a header of her own', '::1', ['192.0.2.8', '2001:db8::4'], '2001:db8::4'],
  ['a proxy that names no address', '127.0.0.1', ['unknown'], '127.0.0.1'],
])('determines the address of %s', (_, peer, forwardedFor, address) => {
  expect(deviceAddress(peer, forwardedFor)).toBe(address)
})

import { expect, it } from 'vitest'
import { deviceAddress } from './device-address'

it.each([
  ['a phone in the house', '192.0.2.7', undefined, '192.0.2.7'],
  ['a phone that names another address', '192.0.2.7', ['192.0.2.8'], '192.0.2.7'],
  ['a guest behind the proxy', '127.0.0.1', ['198.51.100.4'], '198.51.100.4'],
  ['one who names another address', '::ffff:127.0.0.1', ['192.0.2.8, 198.51.100.4'], '198.51.100.4'],
  ['one who does so in a header of her own', '::1', ['192.0.2.8', '2001:db8::4'], '2001:db8:0:0::/64'],
  ['another device in that network', '::1', ['2001:0DB8:0:0:1:2:3:4%eth0'], '2001:db8:0:0::/64'],
  ['a device in the next network', '::1', ['2001:db8::1:0:0:0:4'], '2001:db8:0:1::/64'],
  ['an IPv4 guest in IPv6 notation', '::1', ['::ffff:c633:6404'], '198.51.100.4'],
  ['a proxy that names no address', '127.0.0.1', ['unknown'], '127.0.0.1'],
])('determines the address of %s', (_, peer, forwardedFor, address) => {
  expect(deviceAddress(peer, forwardedFor)).toBe(address)
})

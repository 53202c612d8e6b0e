import { expect, it } from 'vitest'
import { bootEntry } from './at-boot'

it.each([
  ['linux', 'ExecStart=:"/opt/node" "/Tom & Zoë/100%% $HOME"\n'],
  ['win32', '/min "/opt/node" "/Tom & Zoë/100%% $HOME"\r\n'],
  ['darwin', '<string>/opt/node</string><string>/Tom &amp; Zoë/100% $HOME</string>'],
] as const)('keeps a folder’s name text on %s', (platform, expected) => {
  const start = { name: 'keeper', command: ['/opt/node', '/Tom & Zoë/100% $HOME'], env: [] }
  expect(bootEntry(platform, '/home', start).text).toContain(expected)
})

import { expect, it } from 'vitest'
import { autostart as linux } from './linux/autostart'
import { autostart as macos } from './macos/autostart'
import { autostart as windows } from './windows/autostart'

const user = { environment: {}, home: () => '/home' }
const program = {
  name: 'agent',
  applicationId: 'org.example',
  node: '/opt/node',
  script: '/opt/agent.js',
  args: ['/Tom & Zoë/100% $HOME', 'E:\\'],
  environment: { PATH: '"a&b"' },
}

it.each([
  [linux, 'ExecStart=:"/opt/node" "/opt/agent.js" "/Tom & Zoë/100%% $HOME" "E:\\\\"\n'],
  [macos, '<string>/Tom &amp; Zoë/100% $HOME</string><string>E:\\</string>'],
  [windows, '"/opt/agent.js" "/Tom & Zoë/100%% $HOME" "E:\\\\"\r\n'],
  [windows, 'set "PATH=a&b"\r\n'],
])('escapes special characters in folder names (%#)', (autostart, expected) => {
  expect(autostart.entry(program, user).text).toContain(expected)
})

it('tells macOS which application the launch agent belongs to', () => {
  expect(macos.entry(program, user).text).toMatch(/AssociatedBundleIdentifiers.*<string>org\.example</)
})

import { posix } from 'node:path'
import type { Autostart } from '../model'

const string = (word: string) => `<string>${word.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</string>`

/** A launch agent. It names the application, and so gets the application's permission to use the local network. */
export const autostart: Autostart = {
  entry({ name, applicationId, node, script, args, environment }, { home }) {
    const variables = Object.entries(environment).map(([key, value]) => `<key>${key}</key>${string(value)}`)
    return {
      path: posix.join(home(), 'Library/LaunchAgents', `${name}.plist`),
      text: `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>Label</key>${string(name)}
<key>AssociatedBundleIdentifiers</key><array>${string(applicationId)}</array>
<key>ProgramArguments</key><array>${[node, script, ...args].map(string).join('')}</array>
<key>EnvironmentVariables</key><dict>${variables.join('')}</dict>
<key>RunAtLoad</key><true/>
</dict></plist>
`,
    }
  },
  // Starting a program before sign-in requires an administrator.
  async allowBeforeSignIn() {},
}

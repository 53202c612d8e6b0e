import { posix } from 'node:path'
import type { Autostart } from '../model'
import { askTool } from '../run-tool'

const quoted = (word: string) => JSON.stringify(word).replaceAll('%', '%%')

/** A systemd user unit. */
export const autostart: Autostart = {
  entry({ name, node, script, args, environment }, { home }) {
    const units = posix.join(home(), '.config/systemd/user')
    const variables = Object.entries(environment).map(pair => quoted(pair.join('=')))
    return {
      path: posix.join(units, `${name}.service`),
      link: posix.join(units, 'default.target.wants', `${name}.service`),
      text: `[Unit]
Description=TickETCD Box Office node agent

[Service]
Environment=${variables.join(' ')}
ExecStart=:${[node, script, ...args].map(quoted).join(' ')}
KillMode=mixed
Restart=on-failure

[Install]
WantedBy=default.target
`,
    }
  },
  async allowBeforeSignIn() {
    await askTool('loginctl', '--no-ask-password', 'enable-linger')
  },
}

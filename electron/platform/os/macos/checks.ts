import type { OsChecks } from '../model'
import { askTool } from '../run-tool'

export const checks: OsChecks = {
  // Only an administrator can read this setting.
  isClockSynchronised: async () => 'unknown',

  async firewall(program) {
    const answer = await askTool('/usr/libexec/ApplicationFirewall/socketfilterfw', '--getglobalstate')
    const state = /State = (\d)/.exec(answer ?? '')?.[1]
    if (state === undefined) return 'unknown'
    return state === '0' ? 'open' : { name: 'macOS', program }
  },
}

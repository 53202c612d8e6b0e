import type { Host } from './host'
import type { Hosts } from './hosts'
import { limits } from './limits'

/**
 * Notices a watch whose member stays connected but applies nothing, as while it is defragmented or its disk hangs. Such a
 * watch only seems to have no news, so its member is probed. `leave` is called only while another member answers.
 */
export function whenStalled(host: Host, hosts: Hosts, leave: () => void) {
  const { lookEveryMs, probeAfterLooks } = limits.quietWatch
  let quietLooks = 0
  const looking = setInterval(() => {
    quietLooks++
    if (quietLooks === 1 || !hosts.all.some(other => other !== host && other.usable)) return
    if (host.isDown) leave()
    else if (quietLooks % probeAfterLooks === 0) host.doubt()
  }, lookEveryMs).unref()
  return {
    heard() {
      quietLooks = 0
    },
    stop: () => clearInterval(looking),
  }
}

import type { Host } from './host'
import type { Hosts } from './hosts'
import { limits } from './limits'

/**
 * Detects a watch whose member stays connected but stops applying changes, for example during defragmentation or when its
 * disk hangs. Such a watch just looks idle, so its member is probed. `leave` is called only if another member is
 * responding.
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

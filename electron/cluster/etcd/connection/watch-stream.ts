import { ClusterFailure, type WatchRequest, type WatchStream } from '../model'
import type { WatchMessage } from './answers'
import { classify } from './classify'
import type { Host } from './host'
import type { Hosts } from './hosts'
import { limits } from './limits'
import type { RawWatch, StreamClient } from './stream-client'
import { wholeRevisions } from './whole-revisions'
import type { EtcdWireCodec } from './wire'

/** Opens a raw watch on one member, using a dedicated client. The watch never ends silently: `onEnd` receives the reason. */
export function openWatchStream(hosts: Hosts, wire: EtcdWireCodec, request: WatchRequest): WatchStream {
  const host = hosts.prefer(request.avoid)
  const whole = wholeRevisions()
  let client: StreamClient | undefined
  let stream: RawWatch | undefined
  let open = true

  const release = () => {
    open = false
    clearTimeout(creation)
    stall.stop()
    host.closing.removeEventListener('abort', onClosing)
    stream?.cancel()
    client?.close()
  }
  const end = (failure: ClusterFailure) => {
    if (!open) return
    release()
    request.onEnd(failure)
  }
  const fail = (error: unknown) => {
    if (!open) return
    const { failure } = classify(error, 'read')
    // The circuit breaker's probe distinguishes a healthy member from one that hangs or has no leader.
    if (failure.kind === 'unavailable') host.markDown(failure.message)
    end(failure)
  }
  const onClosing = () => fail(host.closing.reason)
  host.closing.addEventListener('abort', onClosing)
  const creation = setTimeout(
    () => fail(new ClusterFailure('unavailable', 'The member did not acknowledge the watch in time')),
    limits.watchCreatedMs,
  )
  const stall = whenStalled(host, hosts, () =>
    end(new ClusterFailure('unavailable', 'The member keeps the watch open, but answers no read')),
  )

  const receive = (message: WatchMessage) => {
    if (!open) return
    stall.heard()
    if (message.created) clearTimeout(creation)
    if (message.canceled) return end(canceled(message))
    const { clusterId, revision, created, changes, fragment } = message
    request.onResponse({ clusterId, revision, created, changes: whole(changes, fragment) })
  }

  const start = async () => {
    client = host.clientForStream()
    const opened = await client.open(wire.namespace)
    // Register this listener first, because an unhandled `error` event would crash the process.
    opened.on('error', fail)
    if (!open) return void opened.cancel()
    stream = opened
    stream.on('data', receive)
    stream.on('end', () => fail(new ClusterFailure('unavailable', 'The member ended the watch')))
    stream.write({
      create_request: {
        key: wire.from(request.prefix),
        range_end: wire.prefixEnd(request.prefix),
        start_revision: request.startRevision,
        progress_notify: true,
        fragment: true,
        prev_kv: request.withFormer ?? false,
      },
    })
  }
  start().catch(fail)

  return {
    endpoint: host.endpoint,
    close() {
      if (open) release()
    },
  }
}

function canceled({ compactRevision, cancelReason }: WatchMessage): ClusterFailure {
  if (compactRevision > 0)
    return new ClusterFailure('refused', `The watch began before revision ${compactRevision}`, 'compacted')
  const reason = /permission denied|auth/.test(cancelReason) ? 'permission-denied' : undefined
  return new ClusterFailure(
    'refused',
    `etcd cancelled the watch: ${cancelReason || 'no reason given'}`,
    reason,
  )
}

/**
 * Detects when a watch's member stays connected but stops applying changes, for example during defragmentation or when
 * its disk hangs. Such a watch merely looks idle, so the member is probed. `leave` is called only if another member is
 * responding.
 */
function whenStalled(host: Host, hosts: Hosts, leave: () => void) {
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

import { ClusterFailure, type Connection, type Txn } from '../../../cluster/etcd/model'
import type { Random } from '../../../services/demo/venue/random'
import { tell } from '../../bench/processes'

/**
 * Network faults that affect whole messages, whereas the proxies affect bytes.
 * - `lose-answers`: some messages are executed but get no response.
 * - `deliver-late`: some messages arrive after the sender has given up or even crashed.
 * - `hush`: no message gets a response, and they all arrive after a killed sender has had time to restart.
 * - `silence`: no message gets a response, and they all arrive after the sender has stopped waiting.
 */
export type Weather = 'fair' | 'lose-answers' | 'deliver-late' | 'hush' | 'silence'

/** A message that the simulated network delivers after `delayMs`. */
export interface LateMessage {
  late: Txn
  delayMs: number
}

const share = 0.5
/**
 * A late message arrives after `leastMs` plus up to `spreadMs`. For comparison, a terminal restarts in two or three
 * seconds, and retries a sale for eight seconds before querying the outcome.
 */
const arrival = {
  'deliver-late': { leastMs: 0, spreadMs: 5_000 },
  hush: { leastMs: 8_000, spreadMs: 2_000 },
  silence: { leastMs: 14_000, spreadMs: 4_000 },
}
/** How long the sender waits for a response. */
const patienceMs = 150

/** Wraps a connection so that the current `Weather` affects its messages. */
export function throughWeather(connection: Connection, weather: () => Weather, random: Random): Connection {
  const noAnswer = () => new ClusterFailure('outcome-unknown', 'The network lost it')
  return {
    ...connection,
    async txn(txn, options) {
      const now = weather()
      const all = now === 'silence' || now === 'hush'
      if (now === 'fair' || (!all && random.next() > share)) return connection.txn(txn, options)
      if (now === 'lose-answers') {
        await connection.txn(txn, options)
        throw noAnswer()
      }
      const { leastMs, spreadMs } = arrival[now]
      tell({ late: txn, delayMs: leastMs + random.below(spreadMs) } satisfies LateMessage)
      await new Promise(resolve => setTimeout(resolve, patienceMs))
      throw noAnswer()
    },
  }
}

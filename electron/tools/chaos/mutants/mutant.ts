import type { Connection } from '../../../cluster/etcd/model'
import type { StartRule } from '../cluster/start-rule'
import type { DisasterName } from '../disasters'
import type { Hunting } from './hunting'

/** The terminal state that is available to a mutant. */
export interface MutantContext {
  /** True while the terminal settles the operations left open before its restart. */
  recovering: boolean
}

/** The real engine, with a connection, start-up rule or expression deliberately changed to break one design rule. */
export interface Mutant {
  /** The rule that it breaks, as a sentence for `--mutant list`. */
  breaks: string
  /** The options most likely to expose the mutant. The defaults apply if omitted. */
  hunting?: Hunting
  /** The disaster that exposes the mutant instead, and the rule that it reports. Such a mutant needs an `edit`. */
  disaster?: { name: DisasterName; rule: string }
  wrap?(connection: Connection, life: MutantContext): Connection
  start?: Partial<StartRule>
  /** An expression that occurs exactly once in a file under `electron/`, and its replacement. */
  edit?: { file: string; right: string; wrong: string }
}

import type { Connection } from '../../../cluster/etcd/model'
import type { StartRule } from '../cluster/start-rule'
import type { Hunting } from './hunting'

/** What a mutant may know of the terminal it sits in. */
export interface MutantContext {
  /** True while the terminal settles the operations left open before its restart. */
  recovering: boolean
}

/** A deliberately wrong engine: the real engine with a connection, a start rule or an expression that breaks one design rule. */
export interface Mutant {
  /** The rule that it breaks, as a sentence for `--mutant list`. */
  breaks: string
  /** The options that expose it best; without them the defaults apply. */
  hunting?: Hunting
  wrap?(connection: Connection, life: MutantContext): Connection
  start?: Partial<StartRule>
  /** An expression that stands once in a file under `electron/`, and what takes its place. */
  edit?: { file: string; right: string; wrong: string }
}

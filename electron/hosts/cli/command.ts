import type { ClusterAccess } from '../../cluster/etcd/access/model'
import type { FlagDefinitions, FlagValues } from '../launch/options'

/** Flags that select a command's cluster and output format. */
export interface CommonFlags extends ClusterAccess {
  /** The data folder whose cluster is used if no endpoints are given. */
  dataDir: string
  /** Whether the last line of standard output is a single JSON value. */
  json: boolean
}

/** One invocation of a command. */
export interface Invocation {
  flags: CommonFlags
  /** The command's own flags, as they were given. */
  values: FlagValues
  positionals: readonly string[]
  io: Io
  /** Aborted by the first Ctrl+C. The command should then clean up and return. */
  signal: AbortSignal
}

/** A command's line-by-line output. Results go to `out` and everything else to `err`. */
export interface Io {
  out(line: string): void
  err(line: string): void
}

export interface CliCommand {
  /** The text after the command's name on the first line of its help, such as `[--events N]`. */
  usage: string
  /** The rest of the help text: what the command does, followed by its flags. */
  help: string
  options: FlagDefinitions
  /** @returns the exit status; 0 only if the command succeeded */
  run(invocation: Invocation): Promise<number>
}

/** A command that uses neither a data folder nor an existing cluster, so it takes only its own flags. */
export interface StandaloneCommand extends Omit<CliCommand, 'run'> {
  isStandalone: true
  run(invocation: Omit<Invocation, 'flags'>): Promise<number>
}

/** A failure that is printed as one sentence, without a stack. The exit status is 2 for a usage error and 1 otherwise. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure'
  constructor(
    message: string,
    readonly exitStatus: 1 | 2 = 1,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

export const storeIsFull =
  'The cluster’s storage is full. An admin can reclaim space under Cluster → Health. Restarting the application’s own nodes also raises their storage limit.'

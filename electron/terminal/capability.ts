import type { BackgroundJob } from '../cluster/background-job'
import type { ClusterRetry } from './patience'
import type { Running } from './running'
import type { TerminalParts } from './uses'

/**
 * `counter` is the application's own terminal. A `training` sells on a copy of the venue. A `hosted` terminal sells
 * without a screen in the counter's process, such as the unattended one.
 */
export type TerminalKind = 'counter' | 'training' | 'hosted'

/** An enrolled terminal: what every capability starts from. */
export interface Terminal extends TerminalParts {
  /** The folder with the terminal's files for this cluster. */
  ownDir: string
  /** Takes what must be closed when the terminal ends. */
  running: Running
  /** Aborts when the terminal ends. */
  signal: AbortSignal
  patience: ClusterRetry
}

/** What a capability does in the core. Each has one such declaration, in the `index.ts` of its service. */
export interface Capability<Needs, Gives, Routes, Kind extends TerminalKind> {
  /** Every capability runs at the counter. These terminals have it too. */
  alsoIn?: readonly Kind[]
  /**
   * Makes the services, and subscribes to lower ones.
   * @param terminal with the services of the capabilities that have started before this one
   */
  start(terminal: Terminal & Needs): Gives | Promise<Gives>
  /** Settles what an earlier run left open. It is called again if the cluster does not answer. */
  recover?(terminal: Terminal & NoInfer<Needs & Gives>): Promise<void>
  /** They begin when the capability's floor has recovered, and end with the terminal. */
  backgroundJobs?(terminal: Terminal & NoInfer<Needs & Gives>): readonly BackgroundJob[]
  routes?(terminal: Terminal & NoInfer<Needs & Gives>): Routes
}

/** Lets the compiler work out what a capability needs, gives and serves. */
export const capability = <Needs, Gives, Routes = unknown, Kind extends TerminalKind = never>(
  declared: Capability<Needs, Gives, Routes, Kind>,
) => declared

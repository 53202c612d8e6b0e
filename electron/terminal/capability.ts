import type { BackgroundJob } from '../cluster/background-job'
import type { ClusterRetry } from './patience'
import type { Running } from './running'
import type { TerminalParts } from './uses'
import type { VenueClock } from './venue-clock'

/**
 * `counter` is the application's own terminal. A `training` terminal sells on a copy of the venue. A `test-copy` shows a
 * backup: it also has training's capabilities, but runs no background jobs, so the data stays as it was saved. A `hosted`
 * terminal, such as the unattended one, runs in the counter's process without a screen.
 */
export type TerminalKind = 'counter' | 'training' | 'test-copy' | 'hosted'

/** An enrolled terminal, which every capability receives when it starts. */
export interface Terminal extends TerminalParts {
  clock: VenueClock
  /** The folder with the terminal's files for this cluster. */
  ownDir: string
  /** Collects the resources to close when the terminal stops. */
  running: Running
  /** Aborts when the terminal stops. */
  signal: AbortSignal
  patience: ClusterRetry
}

/** Declares what a capability does in the core. Each capability has one declaration, in its service's `index.ts`. */
export interface Capability<Needs, Gives, Routes, Kind extends TerminalKind> {
  /** Every capability runs at the counter. This lists the other kinds of terminal that also run it. */
  alsoIn?: readonly Kind[]
  /**
   * Creates the capability's services and subscribes to lower-level services.
   * @param terminal includes the services of the capabilities that started before this one
   */
  start(terminal: Terminal & Needs): Gives | Promise<Gives>
  /** Settles work left open by an earlier run. Retried if the cluster is unreachable. */
  recover?(terminal: Terminal & NoInfer<Needs & Gives>): Promise<void>
  /** The jobs start once the capability's layer (its floor) has recovered, and stop with the terminal. */
  backgroundJobs?(terminal: Terminal & NoInfer<Needs & Gives>): readonly BackgroundJob[]
  routes?(terminal: Terminal & NoInfer<Needs & Gives>): Routes
}

/** Lets the compiler infer what a capability needs, provides and serves. */
export const capability = <Needs, Gives, Routes = unknown, Kind extends TerminalKind = never>(
  declared: Capability<Needs, Gives, Routes, Kind>,
) => declared

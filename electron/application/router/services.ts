import type { Topology } from '#shared/computers/topology'
import { Refusal } from '#shared/contract/refusals'
import type { PreparedTraining } from '#shared/training/contract'
import type { TrainingSheet } from '#shared/training/sheet'
import type { NodeAgent } from '../../cluster/node-agent'
import type { ObservableState } from '../../data/replica'
import type { Log } from '../../platform/logging/log'
import type { Rescue, Restorer } from '../../services/backups/rescue'
import type { SavedPacks } from '../../services/packs'
import type { TillAccessService } from '../../services/tills/access'
import type { StatusBoard } from '../../terminal/status'
import type { OfflineServices, Services, TrainingServices } from '../capabilities'

/** A throwaway terminal that runs on a copy of the venue. */
export interface Practice {
  readonly status: StatusBoard
  readonly services: TrainingServices
  sheetOf(username: string): ObservableState<TrainingSheet>
}

/** Starts and stops this till's `Practice`. A window is identified by the signal that aborts when its connection closes. */
export interface Training {
  prepare(real: Services, username: string): Promise<PreparedTraining>
  /** @returns undefined if the training session has ended */
  join(trainingId: string, username: string, closed: AbortSignal): Practice | undefined
  leave(closed: AbortSignal): void
}

/** The operations that are available while the venue's other computers are unreachable and no one can sign in. */
export interface StandstillService {
  nodeAgent(): NodeAgent | undefined
  topology(): Topology
  /** @throws Refusal `COMPUTERS_REFUSED`, `SIGN_IN_PAUSED` */
  checkManager(given: { username: string; password: string }): Promise<void>
  takeOver(by: string): Promise<void>
  restorer(): Promise<Restorer>
  packs(): Promise<SavedPacks>
}

export interface RouterOptions {
  readonly standstill: StandstillService
  readonly training: Training
  readonly status: StatusBoard
  readonly access: TillAccessService
  /** Returns undefined while the terminal is starting. During that time, most procedures refuse with `STARTING`. */
  services(): Services | undefined
  offlineServices(): Promise<OfflineServices>
  /** Defined only if this till's own nodes did not start. */
  rescue(): Rescue | undefined
  /** Restarts the terminal with the settings now saved in its folder. Returns immediately. */
  startAgain(): void
  /** Whether this till runs the cluster's nodes itself and does not share them with any other computer. */
  runsNodes(): boolean
  /** Like `startAgain`, but first moves the venue's data aside. */
  startEmpty(): void
  /** Asks the host to quit the application. */
  end(): void
  log: Log
}

/** Returns the services once they have started. @throws Refusal `STARTING` until then */
export function running({ services }: Pick<RouterOptions, 'services'>): Services {
  const up = services()
  if (!up) throw new Refusal('STARTING', {})
  return up
}

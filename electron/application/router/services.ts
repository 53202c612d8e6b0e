import type { Topology } from '#shared/computers/topology'
import { Refusal } from '#shared/contract/refusals'
import type { BackupToTest, OpenedTest, PreparedTraining } from '#shared/training/contract'
import type { TrainingSheet } from '#shared/training/sheet'
import type { SessionUser } from '#shared/users/session-contract'
import type { NodeAgent } from '../../cluster/node-agent'
import type { ObservableState } from '../../data/replica'
import type { Log } from '../../platform/logging/log'
import type { Rescue, Restorer } from '../../services/backups/rescue'
import type { SecondClusterWatch } from '../../services/computers/second-cluster'
import type { SavedPacks } from '../../services/packs'
import type { TillAccessService } from '../../services/tills/access'
import type { StatusBoard } from '../../terminal/status'
import type { OfflineServices, Services, TrainingServices } from '../capabilities'

/** A throwaway terminal that runs on a copy of the venue, for training or to test a backup. */
export interface Practice {
  readonly status: StatusBoard
  readonly services: TrainingServices
  /** Whether users sign in with the copy's accounts. Otherwise, they keep their real sessions. */
  readonly hasOwnUsers?: true
  /** The user, with no higher role than the copy allows. */
  limit(user: SessionUser): SessionUser
  sheetOf?(username: string): ObservableState<TrainingSheet>
}

/** The running venue, if there is one, and the admin who asked for a test, if anyone could sign in. */
export interface TestOrigin {
  real: Services | undefined
  admin: string | undefined
}

/** Starts and stops this till's `Practice`. A window is identified by the signal that aborts when its connection closes. */
export interface Training {
  prepare(real: Services, username: string): Promise<PreparedTraining>
  /** @throws Refusal `RESCUE_FAILED`, `NOT_FOUND` */
  testBackup(backup: BackupToTest, origin: TestOrigin): Promise<OpenedTest>
  /** @returns undefined if the copy has ended, or if it is for training and no real user is given */
  join(trainingId: string, username: string | undefined, closed: AbortSignal): Practice | undefined
  leave(closed: AbortSignal): void
}

/** The operations that are available while the venue's other computers are unreachable and no one can sign in. */
export interface StandstillService {
  nodeAgent(): NodeAgent | undefined
  topology(): Topology
  /** @throws Refusal `COMPUTERS_REFUSED`, `SIGN_IN_PAUSED` */
  checkManager(given: { username: string; password: string }): Promise<void>
  takeOver(by: string): Promise<void>
  vouch: SecondClusterWatch['vouch']
  chooseCluster: SecondClusterWatch['choose']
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

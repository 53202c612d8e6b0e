/** Returned when the system cannot answer a query. It never means "no". */
export type Unknown = 'unknown'

/** Everything that differs between Linux, macOS and Windows. `contract.ts` tests what each system must do. */
export interface Platform {
  readonly name: 'linux' | 'macos' | 'windows'
  readonly processes: Processes
  readonly files: Files
  readonly paths: Paths
  readonly drives: OsDrives
  readonly locations: Locations
  readonly session: DesktopSession
  readonly autostart: Autostart
  readonly checks: OsChecks
  readonly printers: Printers
}

export interface Processes {
  /** `startedAt` is opaque. It distinguishes a process from a later one with the same id. */
  find(pid: number): Promise<{ startedAt: string } | 'ended' | Unknown>
  /** The process that uses a TCP port, if the system reports one. */
  portHolder(port: number): Promise<{ pid: number; name?: string | undefined } | Unknown>
  /** The file descriptors that a child process would inherit unintentionally. */
  leakedDescriptors(): number[]
  /** Whether a child needs its own session to avoid receiving a Ctrl+C meant for its parent. */
  readonly detachesFromConsole: boolean
  /** Lets a frozen process run again, so that it can handle a signal. */
  resume(pid: number): void
}

export interface Files {
  /**
   * Runs an operation that opens, renames or removes a file. On Windows, the operation fails while another program, such
   * as a virus scanner, has the file open. It is therefore retried for several seconds.
   * @throws the operation's error, with the code `EBUSY` if the file was not released in time
   */
  whenReleased<T>(operation: () => Promise<T>): Promise<T>
  /** Makes file creations and renames in the folder survive a power cut. */
  syncFolder(path: string): Promise<void>
}

export interface Paths {
  /**
   * Resolves user-entered `text` to a full path.
   * @returns the problem `foreign` for another operating system's path, or `relative` for a relative path
   */
  read(text: string): { path: string } | { problem: 'foreign' | 'relative' }
}

export interface OsDrives {
  /** The USB drives, USB hard disks and memory cards that are mounted now. An empty card reader is not listed. */
  removable(): Promise<Drive[] | Unknown>
}

export interface Drive {
  path: string
  /** Empty if the drive has no name. */
  label: string
}

/** The user details that determine the system's folders. */
export interface OsUser {
  environment: NodeJS.ProcessEnv
  home(): string
}

export interface Locations {
  dataFolder(application: string, user: OsUser): string
  cacheFolder(application: string, user: OsUser): string
  fontFolders(user: OsUser): string[]
  /** Possible install locations of Chromium-based browsers, in order of preference. */
  browsers(user: OsUser): string[]
  /** The file name of a program, such as `etcd.exe` for `etcd`. */
  programFile(name: string): string
  /** The system's own `tar`. On Windows and macOS it can read zips, whereas a GNU tar earlier on the PATH cannot. */
  readonly tar: string
  /** Whether firewall permissions are tied to a program's path, in which case updates must keep that path. */
  readonly keepsProgramPath: boolean
}

export interface DesktopSession {
  hasDisplay(): boolean
  /**
   * Opens a URL or an absolute path in the system's default program.
   * @param failsWithinMs if the opening program is still running after this time, it is assumed to have succeeded
   * @returns false if there is no such program
   */
  open(target: string, failsWithinMs?: number): Promise<boolean>
  /** Shows an error in a dialog, and waits until it is closed. */
  showError(title: string, text: string): Promise<void>
  /**
   * Calls `end` when a signal, a logoff or a shutdown asks this process to stop. The process then has a few seconds to
   * exit. A repeated signal ends it immediately.
   */
  onEnd(end: () => void): void
  /** Keeps the computer from going to sleep when idle, until the lock is released or this process ends. */
  keepAwake(reason: string): Promise<WakeLock>
}

export interface WakeLock {
  /** Whether the system has granted the lock. */
  isHeld: true | Unknown
  release(): void
}

export interface Printers {
  /** The installed print queues. To find out reliably whether a queue has a problem, use `queue`. */
  queues(): Promise<PrintQueue[] | Unknown>
  /** On Windows, `name` can also be a printer share, such as `\\computer\Receipt`. */
  queue(name: string): Promise<PrintQueue | 'gone' | Unknown>
  /** Queues raw bytes for the printer. @throws if the system rejects them, or the signal's reason on abort */
  sendRaw(queue: string, job: { title: string; bytes: Uint8Array }, signal: AbortSignal): Promise<QueuedJob>
  /** Opens a serial, parallel or USB port for writing. @throws if the name is not a port, for example an ordinary file */
  openPort(name: string): Promise<{ write(bytes: Uint8Array): Promise<void>; close(): Promise<void> }>
}

export interface PrintQueue {
  name: string
  /** The display name. */
  label: string
  problem?: QueueProblem | undefined
}

/** `stopped`: the queue is paused. `refused`: it takes no new jobs. */
export type QueueProblem = 'stopped' | 'refused' | 'off' | 'out-of-paper' | 'cover-open' | 'fault'

export interface QueuedJob {
  state(): Promise<JobState | Unknown>
  /** Removes the rest of the job from the queue. */
  cancel(): Promise<void>
}

/** `gone`: the system no longer lists the job, and does not say whether it was printed or deleted. */
export type JobState = 'waiting' | 'printing' | 'printed' | 'cancelled' | 'gone' | QueueProblem

export interface Autostart {
  /**
   * The file that makes the system start `program` without a window. If `link` is set, a link at that path must point to
   * the file.
   */
  entry(program: BackgroundProgram, user: OsUser): { path: string; link?: string; text: string }
  /** Asks the system to run this user's entries at boot. If it refuses, they run when the user signs in. */
  allowBeforeSignIn(): Promise<void>
}

export interface BackgroundProgram {
  /** Unique among the user's entries, and valid as a file name. */
  name: string
  applicationId: string
  node: string
  /** One of the build's entry points. */
  script: string
  args: string[]
  environment: Record<string, string>
}

export interface OsChecks {
  /** Whether the system sets its clock from the network. */
  isClockSynchronised(): Promise<boolean | Unknown>
  /** Whether other computers can reach `program`. The check needs no special privileges and sends no network traffic. */
  firewall(program: string): Promise<'open' | Firewall | Unknown>
}

/** A firewall that might block other tills. Includes either the command that lets a till in, or the program to allow. */
export type Firewall = { name: string; command: string } | { name: string; program: string }

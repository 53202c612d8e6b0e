/** The answer to a question that the system could not answer. It never means "no". */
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
  /** `startedAt` is opaque. It tells a process from a later one that has the same id. */
  find(pid: number): Promise<{ startedAt: string } | 'ended' | Unknown>
  /** The process that uses a TCP port, if the system names one. */
  portHolder(port: number): Promise<{ pid: number; name?: string | undefined } | Unknown>
  /** The file descriptors that a child process would inherit unasked. */
  leakedDescriptors(): number[]
  /** Whether a child needs a session of its own to be spared the Ctrl+C that is meant for its parent. */
  readonly detachesFromConsole: boolean
  /** Lets a frozen process run again, so that it can handle a signal. */
  resume(pid: number): void
}

export interface Files {
  /**
   * Opens, renames or removes a file. Windows refuses that while another program, such as a virus scanner, has the file
   * open, so there the operation is repeated for some seconds.
   * @throws the operation's error, with the code `EBUSY` if the file was not released in time
   */
  whenReleased<T>(operation: () => Promise<T>): Promise<T>
  /** Makes file creations and renames in the folder survive a power cut. */
  syncFolder(path: string): Promise<void>
}

export interface Paths {
  /**
   * The full path that a person means by `text`.
   * @returns the problem `foreign` for a path of another system, and `relative` for one that needs a current folder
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

/** The facts about a user from which the system's folders follow. */
export interface OsUser {
  environment: NodeJS.ProcessEnv
  home(): string
}

export interface Locations {
  dataFolder(application: string, user: OsUser): string
  cacheFolder(application: string, user: OsUser): string
  fontFolders(user: OsUser): string[]
  /** Where a Chromium of any brand may be installed, the best first. */
  browsers(user: OsUser): string[]
  /** The file name of a program, such as `etcd.exe` for `etcd`. */
  programFile(name: string): string
  /** The system's own `tar`. On Windows and macOS it reads zips, unlike a GNU tar that comes first on the PATH. */
  readonly tar: string
  /** Whether the firewall's permission belongs to a program's path, which an update must then keep. */
  readonly keepsProgramPath: boolean
}

export interface DesktopSession {
  hasDisplay(): boolean
  /**
   * Hands an address or an absolute path to the program that the system has for it.
   * @param failsWithinMs an opener that still runs after this time has become that program
   * @returns false if there is none
   */
  open(target: string, failsWithinMs?: number): Promise<boolean>
  /** Shows an error in a dialog, and waits until it is closed. */
  showError(title: string, text: string): Promise<void>
  /**
   * Calls `end` when this process is asked to stop: by a signal, a logoff or a shutdown. The process then has a few
   * seconds to exit. Repeating a signal ends it at once.
   */
  onEnd(end: () => void): void
  /** Keeps the computer from going to sleep when idle, until the lock is released or this process ends. */
  keepAwake(reason: string): Promise<WakeLock>
}

export interface WakeLock {
  /** Whether the system has granted it. */
  isHeld: true | Unknown
  release(): void
}

export interface Printers {
  /** The installed print queues. Only `queue` is sure to report their problems. */
  queues(): Promise<PrintQueue[] | Unknown>
  /** On Windows the name may also be that of a printer share, such as `\\computer\Receipt`. */
  queue(name: string): Promise<PrintQueue | 'gone' | Unknown>
  /** Queues bytes that reach the printer unchanged. @throws if the system does not take them; the signal's reason */
  sendRaw(queue: string, job: { title: string; bytes: Uint8Array }, signal: AbortSignal): Promise<QueuedJob>
  /** Opens a serial, parallel or USB port for writing. @throws if there is none of that name, as for any ordinary file */
  openPort(name: string): Promise<{ write(bytes: Uint8Array): Promise<void>; close(): Promise<void> }>
}

export interface PrintQueue {
  name: string
  /** The name that the system shows to people. */
  label: string
  problem?: QueueProblem | undefined
}

/** `stopped`: the queue is paused. `refused`: it takes no new jobs. */
export type QueueProblem = 'stopped' | 'refused' | 'off' | 'out-of-paper' | 'cover-open' | 'fault'

export interface QueuedJob {
  state(): Promise<JobState | Unknown>
  /** Takes what is left of the job out of the queue. */
  cancel(): Promise<void>
}

/** `gone`: the system no longer lists the job, and does not say whether it was printed or deleted. */
export type JobState = 'waiting' | 'printing' | 'printed' | 'cancelled' | 'gone' | QueueProblem

export interface Autostart {
  /** The file that makes the system start `program`, without a window. If there is a `link`, it must lead to that file. */
  entry(program: BackgroundProgram, user: OsUser): { path: string; link?: string; text: string }
  /** Asks the system to run this user's entries at boot. Where it refuses, they run when the user signs in. */
  allowBeforeSignIn(): Promise<void>
}

export interface BackgroundProgram {
  /** Unique among the user's entries, and fit for a file name. */
  name: string
  applicationId: string
  node: string
  /** One of the build's entries. */
  script: string
  args: string[]
  environment: Record<string, string>
}

export interface OsChecks {
  /** Whether the system sets its clock from the network. */
  isClockSynchronised(): Promise<boolean | Unknown>
  /** Whether other computers can reach `program`. It needs no special rights, and sends nothing over the network. */
  firewall(program: string): Promise<'open' | Firewall | Unknown>
}

/** A firewall that may block other tills, with either the command that lets a till in or the program to allow. */
export type Firewall = { name: string; command: string } | { name: string; program: string }

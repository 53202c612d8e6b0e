/** A printer that the operating system lists. */
export interface ListedPrinter {
  /** The name by which the system knows it. */
  name: string
  /** The name that the system shows to people. */
  label: string
  /** What the system has against printing there. Windows never tells. */
  problem?: 'stopped' | 'refused' | 'off' | 'out-of-paper' | 'cover-open' | 'fault' | undefined
}

/** Pages of one size, in the two forms that systems take. */
export interface SystemDocument {
  /** Stands in the system's list of jobs. */
  title: string
  widthMm: number
  heightMm: number
  pdf(): Promise<Buffer>
  html(): Promise<string>
}

/** A document that the system has taken. */
export interface SystemJob {
  /** `lost`: the system has given the job up, or no longer says what became of it. */
  state(): Promise<'waiting' | 'printed' | 'lost'>
  /** Takes what is left of the job out of the system's queue. */
  cancel(): Promise<void>
}

/** The operating system's printers. Only the desktop host has them. */
export interface SystemPrinters {
  list(): Promise<ListedPrinter[]>
  /** Hands a document to the system, without a dialog. @throws if the system does not take it; the signal's reason */
  print(name: string, document: SystemDocument, signal: AbortSignal): Promise<SystemJob>
}

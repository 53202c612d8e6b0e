import type { PrintQueue, QueuedJob } from '../../../platform/os/model'

/** Pages of one size, in the two forms that systems take. */
export interface SystemDocument {
  /** Stands in the system's list of jobs. */
  title: string
  widthMm: number
  heightMm: number
  pdf(): Promise<Buffer>
  html(): Promise<string>
}

/** Prints pages through the drivers of installed printers. Only the desktop host can do that. */
export interface SystemPrinters {
  list(): Promise<PrintQueue[]>
  /** Hands a document to the system, without a dialog. @throws if the system does not take it; the signal's reason */
  print(name: string, document: SystemDocument, signal: AbortSignal): Promise<QueuedJob>
}

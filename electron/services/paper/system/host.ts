import type { PrintQueue, QueuedJob } from '../../../platform/os/model'

/** Pages of one size, in the two formats that operating systems accept. */
export interface SystemDocument {
  /** Shown in the system's print queue. */
  title: string
  widthMm: number
  heightMm: number
  pdf(): Promise<Buffer>
  html(): Promise<string>
}

/** Prints pages through the drivers of installed printers. Only the desktop host can do that. */
export interface SystemPrinters {
  list(): Promise<PrintQueue[]>
  /** Submits a document without showing a dialog. @throws if the system rejects the document or the signal aborts */
  print(name: string, document: SystemDocument, signal: AbortSignal): Promise<QueuedJob>
}

import type { Language } from '#shared/base/language'
import type { Message } from '#shared/base/message'
import type { QueryAnswer, ReportPage, ReportQuestion, WarehouseState } from '#shared/reports/contract'
import type { SummaryProblem } from '#shared/reports/summaries-contract'
import type { Credentials } from '../../cluster/etcd/access/model'
import type { WarehousePosition } from './store'
import type { CalendarSettings } from './venue-days'

/** The settings that the warehouse's process starts with. */
export interface WarehousePlan {
  /** The file, or `:memory:`. */
  file: string
  endpoints: readonly string[]
  namespace: string
  credentials?: Credentials | undefined
}

/** What an idle process leaves behind, so that the next one can answer at once, even without the cluster. */
export interface Bookmark {
  position: WarehousePosition
  settings: CalendarSettings
}

export interface Resumption extends Bookmark {
  /** Nothing that affects the reports changed between the bookmark and this revision. */
  unchangedUntil: number
}

/** A finished day, to be written as a workbook. */
export interface SummaryPlan {
  folder: string
  /** A date such as `2026-12-16`. */
  day: string
  /** The venue's IANA time zone. */
  timeZone: string
  /** The terminal that writes the summary. */
  by: string
  language: Language
}

/** The requests that the warehouse's process answers. */
export interface WarehouseCalls {
  /** Answers all the questions as of the same revision. */
  read(questions: readonly ReportQuestion[]): Promise<ReportPage[]>
  /** Discards the copy and rebuilds it. */
  rebuild(): Promise<void>
  /** Runs one SELECT. */
  query(sql: string): Promise<QueryAnswer>
  /** Writes a summary. @returns the problem with the folder, if the summary could not be written */
  writeSummary(plan: SummaryPlan): Promise<SummaryProblem | undefined>
}

export interface ProcessCalls extends WarehouseCalls {
  /** @returns undefined unless the copy is complete and has not changed for `quietMs` */
  bookmark(quietMs: number): Promise<Bookmark | undefined>
}

/** Messages from the application: first the plan, then queries. A new plan replaces the previous one. */
export type ToWarehouse =
  | { type: 'begin'; plan: WarehousePlan; resumption?: Resumption | undefined }
  | { type: 'ask'; id: number; call: keyof ProcessCalls; input?: unknown; nowMs: number }

export type FromWarehouse =
  | { type: 'state'; state: WarehouseState }
  | { type: 'answer'; id: number; value?: unknown }
  /** The request failed. `detail` gives the reason if the caller can act on it. */
  | { type: 'refused'; id: number; detail: Message | undefined }

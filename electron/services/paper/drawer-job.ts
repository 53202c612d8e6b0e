import type { DocumentSubject } from '#shared/drawers/paper/index'
import { markOf } from '#shared/drawers/shift'
import type { DrawerDocumentName } from '#shared/paper/contract'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { certainMs, type PrintJournal, type StoredJob } from './journal'

export type DrawerJob = StoredJob & Required<Pick<StoredJob, 'drawer'>>

/**
 * The print job for a cash drawer document. Each document has a fixed `jobId`, so the journal shows whether it was
 * printed before. Only the till that created the record issues the original, and only once. An X report is never marked
 * as a copy.
 */
export function drawerJob(
  { journal, terminalId, clock }: Uses<'terminalId' | 'clock'> & { journal: PrintJournal },
  subject: DocumentSubject,
): DrawerJob {
  const { number, at, terminalId: madeAt = terminalId } = aboutOf(subject)
  const jobId = `${subject.is}.${number}.${at}`
  const isOriginal = journal.jobs.has(jobId)
    ? !wasOut(journal, jobId)
    : madeAt === terminalId && clock.now() - Date.parse(at) < certainMs
  const drawer = { subject, isCopy: subject.is !== 'x' && !isOriginal }
  return {
    jobId,
    orderId: '',
    number: String(number),
    places: [],
    receipt: true,
    at: instantOf(clock),
    drawer,
  }
}

/** Whether any part of this document may already have been issued. */
export function wasOut(journal: PrintJournal, jobId: string): boolean {
  const record = journal.jobs.get(jobId)
  return record !== undefined && (record.sent > 0 || record.job.drawer?.isCopy === true)
}

function aboutOf(subject: DocumentSubject): { number: number; at: string; terminalId?: string } {
  if (subject.is === 'slip') return subject.movement
  if (subject.is === 'z') return { ...subject.closing, number: subject.closing.z }
  const { shift, at } = subject.is === 'x' ? subject.interim : subject.count
  return { number: shift.number, at }
}

/** The name by which the UI requests this document. */
export function nameOf(subject: DocumentSubject): DrawerDocumentName {
  if (subject.is === 'slip') return { is: 'slip', day: subject.movement.day, number: subject.movement.number }
  const { shift } =
    subject.is === 'z' ? subject.closing : subject.is === 'x' ? subject.interim : subject.count
  return { is: subject.is, shift: markOf(shift) }
}

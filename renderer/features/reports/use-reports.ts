import { useCallback, useEffect, useRef } from 'react'
import { create } from 'zustand'
import type { ReportPage, ReportQuestion } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { useReportingCopy } from '../../stores/reporting-copy'
import { terminal } from '../../transport'
import { useLatest } from '../../ui/use-latest'

/** Whether the pages refresh automatically. */
export const useLive = create<{ isLive: boolean }>(() => ({ isLive: true }))

/** The refresh interval. Faster updates would be too quick to read. */
const betweenReadsMs = 3_000

async function read(questions: string, mostRows: number | undefined) {
  const limited = (JSON.parse(questions) as ReportQuestion[]).map(({ names, filter }) => ({
    names,
    filter: { ...filter, ...(mostRows && { mostRows }) },
  }))
  return { questions, pages: limited.length === 0 ? [] : await terminal.reports.read(limited) }
}

/**
 * Reads reports at a single revision, and reloads them after a sale while the page is visible.
 * @param mostRows limits each report's rows. Changing it only refreshes the pages, so they do not count as old.
 * @returns one page per query. The previous pages are kept until the new ones arrive. If they belong to earlier queries,
 * `isOld` is true and `answered` holds those queries. `isWaiting` is true until the first response to the current queries
 * arrives.
 */
export function useReports(questions: readonly ReportQuestion[], mostRows?: number) {
  const { state, answer, run } = useLatest(read)
  const text = JSON.stringify(questions)
  const again = useCallback(() => void run(text, mostRows), [run, text, mostRows])
  useEffect(again, [again])
  useReadingOnChange(answer?.pages[0]?.revision, state.status !== 'busy', again)
  const isAnswered = answer?.questions === text
  const isWaiting = !isAnswered && state.status !== 'failed'
  const answered: readonly ReportQuestion[] = answer && !isAnswered ? JSON.parse(answer.questions) : questions
  return {
    // After a failure, hide stale pages, which could be mistaken for the current results.
    pages: isAnswered || isWaiting ? answer?.pages : undefined,
    answered,
    state,
    again,
    isOld: answer !== undefined && !isAnswered,
    isWaiting,
  }
}

function useReadingOnChange(shown: number | undefined, isFree: boolean, again: () => void) {
  const isLive = useLive(state => state.isLive)
  const isBehind = useReportingCopy(
    copy => copy.phase === 'live' && shown !== undefined && copy.revision > shown,
  )
  const readAt = useRef(0)
  useEffect(() => {
    if (!isFree) readAt.current = performance.now()
  }, [isFree])
  useEffect(() => {
    if (!isLive || !isBehind || !isFree) return
    const look = () => {
      if (document.visibilityState === 'visible') again()
    }
    const timer = setTimeout(look, Math.max(0, readAt.current + betweenReadsMs - performance.now()))
    document.addEventListener('visibilitychange', look)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('visibilitychange', look)
    }
  }, [isLive, isBehind, isFree, again])
}

/** The rows of one of a page's reports. */
export function rowsOf(page: ReportPage | undefined, name: ReportName) {
  return page?.reports.find(report => report.name === name)?.rows ?? []
}

/** The number and totals of all of a report's rows, if the page has only the first ones. */
export function wholeOf(page: ReportPage | undefined, name: ReportName) {
  return page?.reports.find(report => report.name === name)?.whole
}

import { create } from 'zustand'
import type { PaperDesk } from '#shared/paper/contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** This terminal's printer and what it prints. */
export type PaperState = { known: false } | ({ known: true } & PaperDesk)

export const usePaper = create<PaperState>(() => ({ known: false }))

export const followPaper = () =>
  followInto(
    usePaper,
    signal => terminal.paper.jobs({}, { signal }),
    desk => ({ known: true, ...desk }),
  )

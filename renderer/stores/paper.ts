import { create } from 'zustand'
import type { PrintStatus } from '#shared/paper/contract'
import { terminal } from '../transport'
import { followInto } from './follow-states'

/** The state of this terminal's printer and its print jobs. */
export type PrintState = { known: false } | ({ known: true } & PrintStatus)

export const usePaper = create<PrintState>(() => ({ known: false }))

export const followPaper = () =>
  followInto(
    usePaper,
    signal => terminal.paper.jobs({}, { signal }),
    desk => ({ known: true, ...desk }),
  )

import { expect, it, vi } from 'vitest'
import type { TerminalStatus } from '#shared/base/system-contract'
import { Refusal } from '#shared/contract/refusals'
import { useTerminal } from '../stores/terminal'
import { noticeOf } from './rules/notices'

vi.stubGlobal('sessionStorage', { getItem: () => null, setItem() {}, removeItem() {} })
const { useConnection } = await import('../transport')
const { notify, useNotice } = await import('./page-till')

const be = (phase: TerminalStatus['phase']) => useTerminal.setState({ status: { phase } as TerminalStatus })

it.each([false, true])(
  'clears an outage notice when selling resumes, even with the counter closed (from a hold: %s)',
  stopsEnter => {
    useConnection.setState({ status: 'connected' })
    be('selling')
    notify({ ...noticeOf({ failure: new Refusal('STORAGE_FULL', {}), lines: [] }), stopsEnter })
    be('selling')
    be('full')
    expect(useNotice.getState().notice?.what).toContain('storage is full')
    be('selling')
    expect(useNotice.getState().notice).toBeUndefined()
  },
)

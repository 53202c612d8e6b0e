import { describe, expect, it } from 'vitest'
import type { PrintJobStatus } from '#shared/paper/contract'
import { printingText } from '../../ui/text'
import { printedTogether, shownJob } from './shown-job'

const job = (more: Partial<PrintJobStatus> = {}): PrintJobStatus => ({
  jobId: 'j',
  orderId: 'o',
  number: 'T01-000007',
  at: '',
  tickets: 2,
  receipt: false,
  sent: 2,
  printed: 2,
  state: 'printed',
  ...more,
})

describe('the print status at the counter', () => {
  it('shows the last sale’s job unless another needs attention', () => {
    const last = job({ orderId: 'last' })
    expect(shownJob([job(), last], 'last')).toBe(last)
    expect(shownJob([job()], 'last')).toBeUndefined()
    const off = job({ state: 'failed', problem: 'off' })
    expect(shownJob([last, off], 'last')).toBe(off)
  })

  it('retries all failed jobs together, but an uncertain job on its own', () => {
    const failed = [job({ jobId: 'a', state: 'failed' }), job({ jobId: 'b', state: 'failed' })]
    const unsure = job({ jobId: 'c', state: 'unsure' })
    const jobs = [...failed, unsure, job()]
    expect(printedTogether(failed[0] as PrintJobStatus, jobs)).toEqual(failed)
    expect(printedTogether(unsure, jobs)).toEqual([unsure])
    expect(printedTogether(job({ state: 'printing', problem: 'out-of-paper' }), jobs)).toEqual([])
  })

  it('reports what was printed and what needs checking', () => {
    expect(printingText.title(job())).toBe('2 tickets printed · T01-000007')
    expect(printingText.title(job({ state: 'printing', printed: 1 }))).toBe('Printing 2 of 2 · T01-000007')
    expect(printingText.title(job({ state: 'unsure', printed: 1 }))).toBe(
      'One item for T01-000007 may already have been printed',
    )
    expect(printingText.detail(job({ state: 'failed', problem: 'off' }))).toBe(
      'The printer is off or not connected.',
    )
    expect(printingText.detail(job())).toBeUndefined()
  })
})

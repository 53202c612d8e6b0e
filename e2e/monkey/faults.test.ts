import { expect, it } from 'vitest'
import { faults, withFault } from './faults'

it('each fault that can be put back still fits the source', async () => {
  for (const { edits } of Object.values(faults))
    for (const edit of edits) expect(await withFault(edit)).toContain(edit.was)
})

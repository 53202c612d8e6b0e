import { expect, it } from 'vitest'
import { faults, withFault } from './faults'

it('every bug that can be reintroduced still applies to the source', async () => {
  for (const { edits } of Object.values(faults))
    for (const edit of edits) expect(await withFault(edit)).toContain(edit.was)
})

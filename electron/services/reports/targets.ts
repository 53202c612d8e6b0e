import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { keyspace } from '../../data/keyspace'
import { withChangedFields } from '../../terminal/changed-fields'
import { type EditOptions, editRecord } from '../../terminal/edit-record'

const kind = keyspace.config.targets
const what = coded.thing.targets()

/** The venue's monthly sales targets. */
export const createTargets = (options: EditOptions): Service<'reports', 'targets' | 'setTargets'> => ({
  async targets() {
    const kv = await options.connection.get(kind.key())
    return { months: kv ? kind.read(kv).months : {} }
  },
  async setTargets(by, { seen, wanted }) {
    await editRecord(options, { kind, key: kind.key(), by, what }, stored => {
      const months = withChangedFields(what, { now: stored?.months ?? {}, seen, wanted })
      if (!months) return { value: stored }
      return { value: { ...stored, months }, action: 'targets-set', detail: { months } }
    })
  },
})

import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import type { UserSummary } from '#shared/users/contract'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { useAction } from '../../../ui/use-action'
import { hasPin, recordOf, type StaffDraft } from './staff-draft'

/** Saves an admin's changes to `user`. Idempotent, so it is safe to retry after a lost response. */
export function useStaffChange(options: {
  user: UserSummary
  onChanged(user: UserSummary): void
  onOutdated(): Promise<unknown>
}) {
  const { user, onChanged, onOutdated } = options
  const [tries] = useState(() => ({ record: createTryIds(), pin: createTryIds() }))
  return useAction(async ({ changes, password, pin }: StaffDraft) => {
    const { username } = user
    const seen = recordOf(user)
    const wanted = { ...seen, ...changes, ...(changes.name && { name: changes.name.trim() }) }
    const change = { username, seen, wanted, ...(password !== '' && { password }) }
    try {
      const changed = await terminal.users.change({ operationId: tries.record.idFor(change), ...change })
      if (pin !== '' && hasPin(wanted)) {
        const next = { username, pin }
        await terminal.users.setPin({ operationId: tries.pin.idFor(next), ...next })
      }
      tries.record.done()
      tries.pin.done()
      onChanged(changed)
    } catch (failure) {
      // Reload, so that untouched fields are shown and sent with their current values.
      if (isRefusal(failure, 'EDITED_MEANWHILE')) await onOutdated()
      throw failure
    }
  })
}

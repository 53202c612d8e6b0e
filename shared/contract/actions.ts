import type { z } from 'zod'
import { apiActions } from '../api/actions'
import { clusterActions } from '../cluster/actions'
import { computersActions } from '../computers/actions'
import { customerActions } from '../customers/actions'
import { doorActions } from '../door/actions'
import { drawerActions } from '../drawers/actions'
import { eventActions } from '../events/actions'
import { hallActions } from '../halls/actions'
import { importActions } from '../imports/actions'
import { orderActions } from '../orders/actions'
import { packActions } from '../packs/actions'
import { pickUpActions } from '../pick-ups/actions'
import { seasonActions } from '../seasons/actions'
import { placeActions } from '../selling/actions'
import { venueActions } from '../settings/actions'
import { waitingActions } from '../waiting/actions'

export { basketEnded } from '../selling/actions'

/**
 * Every action in the audit trail, with the schema of its detail. Records are never changed or deleted, so a detail
 * identifies people by username, never by name.
 */
export const actions = {
  ...orderActions,
  ...placeActions,
  ...eventActions,
  ...hallActions,
  ...customerActions,
  ...waitingActions,
  ...seasonActions,
  ...importActions,
  ...venueActions,
  ...doorActions,
  ...drawerActions,
  ...pickUpActions,
  ...packActions,
  ...clusterActions,
  ...computersActions,
  ...apiActions,
}

export type ActionName = keyof typeof actions
export type OrderActionName = keyof typeof orderActions
export const orderActionNames = Object.keys(orderActions) as OrderActionName[]

export type Detail<Name extends ActionName> = z.infer<(typeof actions)[Name]>

/** One of these actions with its detail, as written to the audit trail. */
export type AuditAction<Name extends ActionName = ActionName> = {
  [Own in Name]: { action: Own; detail: Detail<Own> }
}[Name]

/** Whether a stored record or step is one of these actions. Other releases have actions that are not in this list. */
export function isAction<Name extends ActionName>(
  action: string | undefined,
  ...names: Name[]
): action is Name {
  return names.some(name => name === action)
}

const readers = new Map<ActionName, z.ZodType>()

/** The detail of a stored record, if it is one of these actions. Any field may be missing in records from earlier releases. */
export function detailOf<Name extends ActionName>(
  { action, detail }: { action: string; detail: unknown },
  ...names: Name[]
): Partial<Detail<Name>> | undefined {
  if (!isAction(action, ...names)) return undefined
  const reader = readers.get(action) ?? (actions[action] as z.ZodObject).partial()
  readers.set(action, reader)
  return reader.safeParse(detail).data as Partial<Detail<Name>> | undefined
}

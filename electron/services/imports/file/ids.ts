import { hash } from 'node:crypto'
import { v5 } from 'uuid'

/* The venue's ids are derived from TickETCD's, so that a second import finds what the first one wrote. */

export const uuidForm = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/
const wholeUuid = new RegExp(`^${uuidForm.source}$`)

const idOf = (old: string, ...more: string[]) =>
  wholeUuid.test(old) ? old : v5(JSON.stringify(['ticketcd', old, ...more]), v5.URL)

export const eventIdOf = (oldId: string): string => idOf(oldId, 'event')

/** Includes the email address, because `johndoe` in another shop is a different person. */
export const usernameOf = (oldName: string, email: string): string =>
  idOf(oldName, 'user', email.toLowerCase())

/** The id is kept short, because it is part of a ticket's code. */
export const typeIdOf = (name: string): string =>
  /^[\w.-]{1,24}$/.test(name) ? name : `type-${hash('sha256', name).slice(0, 10)}`

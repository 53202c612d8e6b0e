import { type ChaosKeyspace, type ChaosViolation, isKind } from '../../checker/world'
import type { RestoreHistory } from '../history'

/** Every customer in a chaos test has a unique name. */
const names = (text: string, username: string) => text.includes(`Customer ${username}`)

export const erasedIn = (world: ChaosKeyspace): string[] =>
  [...world].flatMap(([key, { value }]) =>
    isKind('user', key) && value.erasedAt ? String(value.username) : [],
  )

/** No key may contain the name or address of an erased customer. */
export const storeViolations = (world: ChaosKeyspace, erased: readonly string[]): ChaosViolation[] =>
  [...world].flatMap(([key, { value }]) => {
    const text = JSON.stringify(value)
    return erased
      .filter(username => names(text, username) || (isKind('email', key) && value.username === username))
      .map(username => ({ rule: 'erased-and-back', counts: 'other', about: `${key} names ${username}` }))
  })

export const journalViolations = (
  journals: RestoreHistory['journals'],
  erased: readonly string[],
): ChaosViolation[] =>
  [...journals].flatMap(([till, text]) =>
    erased
      .filter(username => names(text, username))
      .map(username => ({ rule: 'erased-in-journal', counts: 'other', about: `${till} names ${username}` })),
  )

import type { Role } from '#shared/users/roles'
import { startConnection, terminal, useConnection } from '../transport'
import { trainingId } from '../transport/training-memory'
import { followComputers } from './computers'
import { followStates } from './follow-states'
import { resumeSession, sessionStands, useSession } from './session'
import { followStatus, refreshWelcomeUntilKnown, useTerminal } from './terminal'

/** Subscribes to the feeds that a role needs. @returns the functions that unsubscribe */
type FeedsFor = (role: Role) => (() => void)[]

/** Opens the connection and keeps every store up to date for the life of the page. */
export function startStores(feedsFor: FeedsFor): void {
  followStatus()
  if (!trainingId) followComputers()
  followForUser(feedsFor)
  followWelcome()
  startConnection(async client => {
    if (trainingId) await (await import('./training')).joinTraining(client, trainingId)
    else await resumeSession(client)
  })
}

/** Follows the feeds for the user's role while a user is signed in. */
function followForUser(feedsFor: FeedsFor) {
  let who = ''
  let stops: (() => void)[] = []
  useSession.subscribe(state => {
    const user = state.status === 'signed-in' ? state.user : undefined
    const now = user ? `${user.role} ${user.username}` : ''
    if (now === who) return
    who = now
    for (const stop of stops) stop()
    stops = user ? [followSessionStatus(), ...feedsFor(user.role)] : []
  })
}

/** `welcome` has no feed, so it is fetched again whenever the terminal's status indicates a change. */
function followWelcome() {
  let attempt = new AbortController()
  const refresh = () => {
    attempt.abort()
    attempt = new AbortController()
    void refreshWelcomeUntilKnown(attempt.signal)
  }
  useConnection.subscribe(state => {
    if (state.status === 'connected') refresh()
  })
  useTerminal.subscribe((state, before) => {
    const phaseIsAnother = state.status?.phase !== before.status?.phase
    if (phaseIsAnother || state.status?.welcomeRevision !== before.status?.welcomeRevision) refresh()
  })
}

/** Follows the session's validity and role, which an admin can change from any till. */
const followSessionStatus = (): (() => void) =>
  followStates(signal => terminal.session.standing(undefined, { signal }), sessionStands)

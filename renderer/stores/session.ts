import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import type { Refusal } from '#shared/contract/refusals'
import type { SessionEnd, SessionStatus, SessionUser } from '#shared/users/session-contract'
import { Disconnected, terminal } from '../transport'
import { sessionName } from '../transport/training-memory'
import { createTryIds } from './try-ids'

/** `unknown` until the terminal confirms whether an earlier session is valid. `why` is set if the terminal ended the session. */
export type SessionState =
  | { status: 'unknown' }
  | { status: 'signed-out'; why?: SessionEnd }
  | { status: 'signed-in'; user: SessionUser }

export const useSession = create<SessionState>(() => ({ status: 'unknown' }))

/** A hook that returns the signed-in user. */
export const useUser = (): SessionUser | undefined =>
  useSession(state => (state.status === 'signed-in' ? state.user : undefined))

// Kept in this tab's session storage, so that a reload does not sign the user out.
export const sessionToken = (): string | null => sessionStorage.getItem(sessionName)

/** @throws the refusals of the contract's `session.signIn`. */
export async function signIn(username: string, password: string): Promise<void> {
  begin(await terminal.session.signIn({ username, password }))
}

/** Switches this window to another cashier. @throws the refusals of the contract's `session.takeOver` */
export async function takeOver(username: string, pin: string): Promise<void> {
  const session = await terminal.session.takeOver({ username, pin })
  // End the old session first, which also stops its subscriptions.
  forgetSession()
  begin(session)
}

const setUps = createTryIds()

/** Creates the first admin in an empty cluster and signs them in. The new venue requires an open shift to take cash. */
export async function setUp(input: { username: string; name: string; password: string }): Promise<void> {
  begin(await terminal.session.setUp({ operationId: setUps.idFor(input), ...input, needsShifts: true }))
  setUps.done()
}

/** Fills an empty cluster with the demo venue; afterwards one of its users can sign in. */
export async function setUpDemo(): Promise<void> {
  await terminal.session.setUpDemo()
}

/** Signs out. The page forgets the session even if the terminal is unreachable. */
export async function signOut(): Promise<void> {
  const told = terminal.session.signOut()
  forgetSession()
  await told
}

/** The first call on a new connection: resumes the page's session if it is still valid. */
export async function resumeSession(client: TerminalClient): Promise<void> {
  const token = sessionToken()
  if (!token) return forgetSession()
  try {
    begin(await client.session.resume({ token }))
  } catch (error) {
    if (error instanceof Disconnected) throw error
    forgetSession()
  }
}

function forgetSession(why?: SessionEnd): void {
  sessionStorage.removeItem(sessionName)
  useSession.setState({ status: 'signed-out', ...(why && { why }) }, true)
}

/** Applies a session update from the terminal: either the user's current details or the reason the session ended. */
export function sessionStands(standing: SessionStatus): void {
  if (standing.is === 'over') forgetSession(standing.why)
  else useSession.setState({ status: 'signed-in', user: standing.user }, true)
}

/** Handles a refused feed. `NOT_SIGNED_IN` means that the session has ended, even if this page was never notified. */
export function feedRefused(refusal: Refusal): void {
  if (refusal.code === 'NOT_SIGNED_IN') forgetSession()
  else reportError(refusal)
}

function begin(session: { token: string; user: SessionUser }) {
  sessionStorage.setItem(sessionName, session.token)
  useSession.setState({ status: 'signed-in', user: session.user }, true)
}

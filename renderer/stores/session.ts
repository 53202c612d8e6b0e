import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import type { Refusal } from '#shared/contract/refusals'
import type { SessionEnd, SessionStatus, SessionUser } from '#shared/users/session-contract'
import { Disconnected, terminal } from '../transport'
import { createTryIds } from './try-ids'

/**
 * Who is signed in. `unknown` until the terminal has said whether an earlier session is still valid. `why` is set when
 * the terminal ended the session.
 */
export type SessionState =
  | { status: 'unknown' }
  | { status: 'signed-out'; why?: SessionEnd }
  | { status: 'signed-in'; user: SessionUser }

export const useSession = create<SessionState>(() => ({ status: 'unknown' }))

/** The user who is signed in, as a hook. */
export const useUser = (): SessionUser | undefined =>
  useSession(state => (state.status === 'signed-in' ? state.user : undefined))

// For this tab only, so that a reload does not sign anybody out.
const storageName = 'ticketcd.session'

export const sessionToken = (): string | null => sessionStorage.getItem(storageName)

/** @throws the refusals of the contract's `session.signIn`. */
export async function signIn(username: string, password: string): Promise<void> {
  begin(await terminal.session.signIn({ username, password }))
}

/** Another cashier takes this window over. @throws the refusals of the contract's `session.takeOver` */
export async function takeOver(username: string, pin: string): Promise<void> {
  const session = await terminal.session.takeOver({ username, pin })
  // All that followed the old session ends with it.
  forgetSession()
  begin(session)
}

const setUps = createTryIds()

/** Makes the first admin of an empty cluster and signs them in. The new venue takes no cash without a shift. */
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
  sessionStorage.removeItem(storageName)
  useSession.setState({ status: 'signed-out', ...(why && { why }) }, true)
}

/** Applies the terminal's update on the session: the user's current data, or why the session ended. */
export function sessionStands(standing: SessionStatus): void {
  if (standing.is === 'over') forgetSession(standing.why)
  else useSession.setState({ status: 'signed-in', user: standing.user }, true)
}

/** Handles a refused feed. `NOT_SIGNED_IN` means that the session has ended, even if this page did not know. */
export function feedRefused(refusal: Refusal): void {
  if (refusal.code === 'NOT_SIGNED_IN') forgetSession()
  else reportError(refusal)
}

function begin(session: { token: string; user: SessionUser }) {
  sessionStorage.setItem(storageName, session.token)
  useSession.setState({ status: 'signed-in', user: session.user }, true)
}

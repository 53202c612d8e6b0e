import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import { isCallFailure, terminal } from '../transport'
import { reloadInto } from '../transport/training-memory'
import { resumeSession, sessionToken } from './session'

/** `isOver`: this page's training session no longer exists on the till, for example after a restart. */
export const useTraining = create(() => ({ isOver: false }))

/**
 * Makes the first calls on each connection in training mode. Other calls get through only after the page has joined the
 * session.
 */
export async function joinTraining(client: TerminalClient, trainingId: string): Promise<void> {
  try {
    await client.training.join({ trainingId, token: sessionToken() ?? '' })
  } catch (failure) {
    if (!isRefusal(failure, 'NOT_FOUND')) throw failure
    useTraining.setState({ isOver: true })
    return new Promise(() => {})
  }
  await resumeSession(client)
}

/** Returns to the real venue, even if the till is unreachable. */
export async function leaveTraining(): Promise<void> {
  try {
    await terminal.training.leave()
  } catch (failure) {
    if (!isCallFailure(failure)) throw failure
  }
  reloadInto(undefined)
}

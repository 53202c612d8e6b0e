import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import { isCallFailure, terminal } from '../transport'
import { reloadInto } from '../transport/training-memory'
import { resumeSession, sessionToken } from './session'

/** `isOver`: the till no longer has this page's training, as after a restart. */
export const useTraining = create(() => ({ isOver: false }))

/** The first calls on each connection of a page in a training. No other call gets through unless it has joined. */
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

/** Goes back to the real venue, even if the till does not answer. */
export async function leaveTraining(): Promise<void> {
  try {
    await terminal.training.leave()
  } catch (failure) {
    if (!isCallFailure(failure)) throw failure
  }
  reloadInto(undefined)
}

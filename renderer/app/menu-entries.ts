import { mayCall } from '#shared/users/roles'
import { inOrder, type MenuEntry } from '../declared/feature'
import { useDeclared } from '../declared/features'
import { signOut, useUser } from '../stores/session'
import { isCallFailure } from '../transport'
import { trainingId } from '../transport/training-memory'

/** The declared entries that currently appear in the user menu. The palette offers the same ones. */
export function useMenuEntries(): MenuEntry[] {
  const role = useUser()?.role
  return (
    inOrder(useDeclared('menu'))
      // biome-ignore lint/correctness/useHookAtTopLevel: the declarations never change, so the hooks keep their order
      .filter(entry => entry.useIsShown?.() ?? true)
      .filter(({ needs, alsoInTraining }) => mayCall(needs, role) && (alsoInTraining || !trainingId))
  )
}

export async function leave() {
  try {
    await signOut()
  } catch (failure) {
    // Ignore the failure: the page has already dropped the session, and an unreachable terminal drops it when the
    // connection closes.
    if (!isCallFailure(failure)) throw failure
  }
}

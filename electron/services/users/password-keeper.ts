import type { Clock } from '../../platform/clock'
import { hashPassword, isQuickHash, passwordFits } from './passwords'
import { createSignInPauses } from './sign-in-pauses'

/** Hashes and checks passwords for another service, using the same rules as staff sign-in. */
export function createPasswordKeeper(clock: Clock) {
  const pauses = createSignInPauses(clock)
  return {
    hash: (password: string) => hashPassword(password),
    isQuickHash,
    /** Throttles attempts to guess the password of `login`. @throws Refusal `SIGN_IN_PAUSED` */
    async fits(login: string, passwordHash: string | undefined, password: string): Promise<boolean> {
      pauses.check(login)
      const fits = await passwordFits(passwordHash, password)
      if (fits) pauses.succeeded(login)
      else pauses.failed(login)
      return fits
    },
  }
}

import { Refusal } from '#shared/contract/refusals'
import { coded, messageIn } from '#shared/languages/coded'
import type { Training } from '../../router'
import type { AppOptions } from '../options'
import { keepCopy } from './keep-copy'
import type { OpenPractice } from './start-practice'
import type { TestCopy } from './start-test-copy'

/** A test copy has a single window, whoever is signed in there. */
const tester = ''

/** A till runs at most one copy for training and one test copy of a backup. Each starts on first use. */
export function createTraining(options: AppOptions): Training & { close(): Promise<unknown> } {
  const { log } = options
  const training = keepCopy<OpenPractice>(options, 'training')
  const test = keepCopy<TestCopy>(options, 'test-copy')

  return {
    prepare: (real, username) =>
      training.inTurn(async () => {
        try {
          const { startPractice } = await import('./start-practice')
          const practice = await training.open((own, signal) => startPractice(real, own, signal))
          if (!practice) return { is: 'nothing-on-sale' }
          training.waitFor(username)
          await practice.admit(username)
          return { is: 'ready', trainingId: practice.id }
        } catch (err) {
          log.error({ 'event.action': 'training-not-started', err }, 'training mode failed to start')
          return { is: 'not-started', why: messageIn(err) }
        }
      }),
    testBackup: (backup, origin) =>
      test.inTurn(async () => {
        if (test.isInUse()) throw new Refusal('RESCUE_FAILED', { detail: coded.backup.testIsOpen() })
        await test.discard()
        const { startTestCopy } = await import('./start-test-copy')
        const { orRefused } = await import('../../../services/backups/restoring/files')
        const { id, takenAt, token } = await orRefused(log, 'test a backup', () =>
          test.open((own, signal) => startTestCopy(backup, origin, own, signal)),
        )
        test.waitFor(tester)
        return { trainingId: id, takenAt, token }
      }),
    join: (id, username, closed) =>
      test.join(id, tester, closed) ?? (username ? training.join(id, username, closed) : undefined),
    leave(closed) {
      training.leave(closed)
      test.leave(closed)
    },
    close: () => Promise.all([training.close(), test.close()]),
  }
}

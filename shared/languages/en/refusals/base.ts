import type { callRefusals } from '../../../base/refusals'
import type { Sentences } from '../../sentence'

export const callSentences: Sentences<typeof callRefusals> = {
  BAD_REQUEST: ({ issues }) => ({
    what: ['Some of this is not valid.', ...issues.slice(0, 3).map(issueText)].join(' '),
    next: 'Correct it and try again.',
  }),
  NOT_FOUND: ({ what, id }) => ({
    what: `There is no ${what} “${id}”.`,
    next: 'It may have just been removed. Choose another one.',
  }),
  EDITED_MEANWHILE: ({ what }) => ({
    what: `Somebody else changed “${what}” at the same time.`,
    next: 'Check it as it is now, then try again.',
  }),
  STARTING: () => ({
    what: 'This till is still starting.',
    next: 'Wait a moment, then try again.',
  }),
  LOCKED_AFTER_RESTORE: ({ kind }) => ({
    what: {
      order:
        'This order is locked: a payment, refund or other change is missing since the restore or take-over.',
      gift: 'This gift card is locked: its balance may be wrong since the restore or take-over.',
      voucher: 'This voucher is locked: a use of it is missing since the restore or take-over.',
      drawer:
        'This shift is locked: cash that moved, or its Z report, is missing since the restore or take-over.',
      settlement: 'Settlements are locked: one that was made is missing since the restore or take-over.',
    }[kind],
    next: `${kind === 'gift' || kind === 'voucher' ? 'Go on without it.' : 'Take and pay out no money for it.'} An admin unlocks it under Cluster → Backups.`,
  }),
  NO_QUORUM: ({ isRecovering }) =>
    isRecovering
      ? {
          what: 'The tills are bringing back the latest changes, after a restore or a take-over.',
          next: 'Nothing was changed. Try again in half a minute.',
        }
      : {
          what: 'The house’s data could not be reached.',
          next: 'Nothing was changed. Try again, or do what a red strip at the top says.',
        },
  OUTCOME_UNKNOWN: () => ({
    what: 'The answer was lost: it may or may not have gone through.',
    next: 'Check what the screen shows before you try again.',
  }),
  STORAGE_FULL: () => ({
    what: 'The house’s storage is full, so nothing can be saved.',
    next: 'Nothing was changed. Call an admin.',
  }),
  CLUSTER_REFUSED: ({ why }) => ({
    what:
      why === 'not-allowed' ? 'This till’s account is not allowed to do this.' : 'This could not be saved.',
    next: 'Nothing was changed. If it works at another till, sell there, and call an admin: this till’s log has the details.',
  }),
  UPDATE_NEEDED: ({ key }) => ({
    what: `“${key}” was saved by a newer version of this application.`,
    next: 'Update this till, or use one that is up to date.',
  }),
  HOUSE_NOT_RAISED: () => ({
    what: 'This is new, and not switched on yet, so it was not saved.',
    next: 'When all tills are updated, an admin switches it on under Cluster → Tills.',
  }),
  UNREADABLE: ({ key }) => ({
    what: `The value of “${key}” cannot be read.`,
    next: 'Nothing was changed. Call an admin: the Admin page shows what is wrong with it.',
  }),
}

function issueText({ path, message }: { path: string; message: string }): string {
  return path ? `${path}: ${message}.` : `${message}.`
}

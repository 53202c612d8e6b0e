import type { callRefusals } from '../../../base/refusals'
import type { RefusalTexts } from '../../sentence'

export const callSentences: RefusalTexts<typeof callRefusals> = {
  BAD_REQUEST: ({ issues }) => ({
    what: ['Some details are not valid.', ...issues.slice(0, 3).map(issueText)].join(' '),
    next: 'Correct them and try again.',
  }),
  NOT_FOUND: ({ what, id }) => ({
    what: `There is no ${what} “${id}”.`,
    next: 'It may have just been removed. Choose another one.',
  }),
  EDITED_MEANWHILE: ({ what }) => ({
    what: `Someone else changed “${what}” at the same time.`,
    next: 'Check the latest version, then try again.',
  }),
  STARTING: () => ({
    what: 'This till is still starting.',
    next: 'Wait a moment, then try again.',
  }),
  LOCKED_AFTER_RESTORE: ({ kind }) => ({
    what: {
      order:
        'This order is locked because a payment, refund or other change was lost in a restore or failover.',
      gift: 'This gift card is locked because its balance may be wrong after a restore or failover.',
      voucher: 'This voucher is locked because a redemption was lost in a restore or failover.',
      drawer:
        'This shift is locked because a cash movement or its Z report was lost in a restore or failover.',
      settlement: 'Settlements are locked because one of them was lost in a restore or failover.',
    }[kind],
    next: `${kind === 'gift' || kind === 'voucher' ? 'Continue without it.' : 'Do not take or pay out any money for it.'} An admin can unlock it under Cluster → Backups.`,
  }),
  NO_QUORUM: ({ isRecovering }) =>
    isRecovering
      ? {
          what: 'The tills are recovering the latest changes after a restore or failover.',
          next: 'Nothing was changed. Try again in half a minute.',
        }
      : {
          what: 'The venue’s data could not be reached.',
          next: 'Nothing was changed. Try again, or follow the instructions in the red banner if there is one.',
        },
  OUTCOME_UNKNOWN: () => ({
    what: 'No confirmation was received, so this may or may not have gone through.',
    next: 'Check the screen before you try again.',
  }),
  STORAGE_FULL: () => ({
    what: 'The venue’s storage is full, so nothing can be saved.',
    next: 'Nothing was changed. Call an admin.',
  }),
  CLUSTER_REFUSED: ({ why }) => ({
    what:
      why === 'not-allowed' ? 'This till’s account is not allowed to do this.' : 'This could not be saved.',
    next: 'Nothing was changed. Try another till and call an admin. The details are in this till’s log.',
  }),
  UPDATE_NEEDED: ({ key }) => ({
    what: `“${key}” was saved by a newer version of this application.`,
    next: 'Update this till, or use one that is up to date.',
  }),
  HOUSE_NOT_RAISED: () => ({
    what: 'This feature has not been enabled yet, so nothing was saved.',
    next: 'Once all tills are updated, an admin can enable new features under Cluster → Tills and updates.',
  }),
  UNREADABLE: ({ key }) => ({
    what: `The value of “${key}” cannot be read.`,
    next: 'Nothing was changed. Call an admin, who can find the details on the Admin screen.',
  }),
}

function issueText({ path, message }: { path: string; message: string }): string {
  return path ? `${path}: ${message}.` : `${message}.`
}

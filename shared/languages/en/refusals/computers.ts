import type { ComputersReason, computersRefusals } from '../../../computers/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons = (detail: string): Record<ComputersReason, Sentence> => ({
  'not-shared': {
    what: 'No other computer stores the data yet.',
    next: 'Invite one under Cluster → Tills and updates.',
  },
  unknown: { what: 'This computer is no longer part of the venue’s system.', next: 'Choose another one.' },
  itself: { what: 'A computer cannot revoke its own access.', next: 'Do this on another computer.' },
  needed: {
    what: `Sales would stop without ${detail}.`,
    next: 'Switch on the other computers or make another one the primary first.',
  },
  'too-few': {
    what: 'This requires three running computers that store the data.',
    next: 'Switch them on, or invite another one.',
  },
  silent: {
    what: `${detail} is not responding.`,
    next: 'Check that it is switched on and connected to this network.',
  },
  'no-data': { what: `${detail} has no copy of the data.`, next: 'Choose a computer that has one.' },
  sells: { what: `${detail} is online and selling.`, next: 'There is no need to fail over. Wait a moment.' },
  further: {
    what: `${detail} has newer data than this computer.`,
    next: 'Start the failover on that computer.',
  },
  votes: {
    what: 'Sales depend on this computer.',
    next: 'First make another computer the primary under Cluster → Health.',
  },
  'older-etcd': {
    what: `This computer has an older version of etcd than the rest of the venue, and etcd ${detail} could not be downloaded.`,
    next: 'Connect this computer to the internet or update it, then enter the code again.',
  },
  busy: { what: 'A failover or restore is in progress.', next: 'Wait for it to finish.' },
  password: {
    what: 'This username and password do not match a manager or admin account.',
    next: 'Check them and try again.',
  },
  'no-second-cluster': {
    what: 'There is no second cluster to choose from.',
    next: 'If one has been switched off, keep it from selling until it has rejoined.',
  },
  failed: { what: 'The operation failed.', next: detail },
})

export const computersSentences: RefusalTexts<typeof computersRefusals> = {
  COMPUTERS_REFUSED: ({ reason, detail }) => reasons(detail)[reason],
}

import { floorsWithUsers } from '../../../cluster/etcd-floor'
import { connectionText } from './connection'

export const accessText = {
  title: 'Access',
  intro: 'Which cluster this till uses, and how it connects',
  steps: connectionText.steps,

  inUse: {
    title: 'In use',
    own: 'This computer’s own cluster',
    shared: 'The computers of the house',
    as: (username: string) => `signed in as ${username}`,
    same: 'It is also used after a restart.',
    next: (addresses: string) => `After a restart: ${addresses}.`,
    nextOwn: 'After a restart: this computer’s own cluster.',
    keep: 'Always use it',
    forget: 'Use this computer’s own',
    startAgain: 'Restart now',
  },

  form: {
    title: 'Another cluster',
    endpoints: 'Node addresses',
    endpointsHint: 'Separated by commas, such as https://10.0.0.1:2379',
    namespace: 'Key prefix',
    username: 'User',
    password: 'Password',
    certificates: 'Certificates',
    authority: 'The nodes’ certificate authority',
    certificate: 'This till’s certificate',
    key: 'Its private key',
    paste: 'Paste it, or choose a file',
    choose: 'Choose a file',
    plain:
      'This computer has no keyring: the password and the key are stored unencrypted, in a file that only you can read.',
    test: 'Test the connection',
    save: 'Use after a restart',
    editTitle: 'Change how this till connects',
    editHint:
      'Leave a field empty to keep it. A saved password and key are not sent to every new address: if sign-in fails, enter them again.',
    edit: 'Connect',
    saved: 'Saved.',
    notSaved: 'Not saved: with these details, the till could not start.',
    wrongEndpoints: 'Enter each node as http:// or https://, then its name or address, and its port.',
    wrongNamespace: 'Enter the prefix of this venue’s keys, such as ticketcd/.',
    noPassword: 'Enter this user’s password.',
    noUsername: 'Enter the user for this password.',
  },

  result: {
    title: 'Connection test',
    none: 'The test tries to reach each node, step by step. It changes nothing.',
    well: (version: string | undefined) => (version === undefined ? 'access granted' : `etcd ${version}`),
    stopped: 'failed',
    allWell: 'Every step passed.',
    open: 'Not encrypted: others on the network can read names, sales and passwords.',
    hidden: `This till’s user is not told the version. Ask whoever runs the cluster: with users it must be etcd ${floorsWithUsers.join(', ')} or newer.`,
    readTooMuch: `This version lets users read more than they may. Update it to ${floorsWithUsers.join(', ')} or newer.`,
    old: 'This version has known faults. Use it for a demonstration only.',
  },

  role: {
    title: 'Permissions for this till',
    intro:
      'Everything it needs in a cluster with users. Run these commands with etcdctl as root; you are asked for a password.',
    copy: 'Copy the commands',
    copied: 'Copied',
  },
}

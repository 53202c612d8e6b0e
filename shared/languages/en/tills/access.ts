import { floorsWithUsers } from '../../../cluster/etcd-floor'
import { connectionText } from './connection'

export const accessText = {
  title: 'Cluster connection',
  intro: 'Which cluster this till uses, and how it connects',
  steps: connectionText.steps,

  inUse: {
    title: 'Current connection',
    own: 'This computer’s own cluster',
    shared: 'The venue’s shared cluster',
    as: (username: string) => `signed in as ${username}`,
    same: 'This connection will also be used after a restart.',
    next: (addresses: string) => `After a restart: ${addresses}.`,
    nextOwn: 'After a restart: this computer’s own cluster.',
    keep: 'Keep this connection',
    forget: 'Use local cluster',
    startAgain: 'Restart now',
  },

  form: {
    title: 'Another cluster',
    endpoints: 'Node addresses',
    endpointsHint: 'Separate addresses with commas. Example: https://10.0.0.1:2379',
    namespace: 'Key prefix',
    username: 'User',
    password: 'Password',
    authority: 'CA certificate',
    certificate: 'Client certificate',
    key: 'Client private key',
    choose: 'Choose a file',
    plain:
      'This computer has no keyring, so the password and key are stored unencrypted in a file that only you can read.',
    test: 'Test the connection',
    save: 'Use after a restart',
    editTitle: 'Change how this till connects',
    editHint:
      'Leave a field blank to keep its current value. The saved password and key are not always sent to a new address, so enter them again if sign-in fails.',
    edit: 'Connect',
    saved: 'Saved.',
    notSaved: 'Not saved. The till would not be able to start with these settings.',
    wrongEndpoints: 'Enter each node as http:// or https:// followed by its hostname or IP address and port.',
    wrongNamespace: 'Enter this venue’s key prefix, such as ticketcd/.',
    noPassword: 'Enter this user’s password.',
    noUsername: 'Enter a username to go with this password.',
  },

  result: {
    title: 'Connection test',
    none: 'The test checks the connection to each node, step by step. It does not change anything.',
    well: (version: string | undefined) => (version === undefined ? 'access granted' : `etcd ${version}`),
    stopped: 'failed',
    allWell: 'All checks passed.',
    open: 'This connection is not encrypted. Others on the network can read names, sales and passwords.',
    hidden: `This till’s user cannot read the etcd version. Check with the cluster’s administrator, because authentication requires etcd ${floorsWithUsers.join(', ')} or newer.`,
    readTooMuch: `This version lets users read data outside their permissions. Update it to ${floorsWithUsers.join(', ')} or newer.`,
    old: 'This version has known bugs. Use it only for a demo.',
  },

  role: {
    title: 'Permissions for this till',
    intro:
      'If your cluster uses authentication, these etcdctl commands grant all the permissions this till needs. Run them as root. You will be prompted for a password.',
    copy: 'Copy the commands',
    copied: 'Copied',
  },
}

import { floorsWithUsers } from '../../../cluster/etcd-floor'
import type { ConnectionProblem, ConnectionStep } from '../../../tills/connection-test'

/** `detail` comes from the node or this computer: a name, a day, a version. */
const problems: Record<ConnectionProblem['code'], { what(detail: string): string; next: string }> = {
  'name-unknown': {
    what: name => `No computer is called ${name}.`,
    next: 'Check how it is written, or give its address in figures.',
  },
  'name-unanswered': {
    what: name => `Nobody says where ${name} is: the name service does not answer.`,
    next: 'Check this computer’s network, or give the address in figures.',
  },
  'port-closed': {
    what: port => `The computer is there, and nothing listens on its port ${port}.`,
    next: 'Start etcd there, or check the port.',
  },
  'waits-for-nobody': {
    what: () => 'That computer is on, and waits for no till.',
    next: 'Open the application there. If it is open, an admin shut this till out, and it needs a new code.',
  },
  silent: {
    what: host => `${host} does not answer.`,
    next: 'Check that it is switched on, its cable, and the firewalls on the way.',
  },
  'speaks-plain': {
    what: () => 'The address says https, and the node does not encrypt.',
    next: 'Write http:// for it, or give the node a certificate.',
  },
  'speaks-tls': {
    what: () => 'The address says http, and the node encrypts.',
    next: 'Write https:// for it.',
  },
  'authority-unreadable': {
    what: () => 'What is given as the authority is not a certificate.',
    next: 'Give it in PEM form, which begins with -----BEGIN CERTIFICATE-----.',
  },
  'certificate-over': {
    what: day => `The node’s certificate ended on ${day}.`,
    next: 'Give the node a new one; it needs no restart. If that day is still to come, set this computer’s clock.',
  },
  'certificate-early': {
    what: day => `The node’s certificate only begins on ${day}.`,
    next: 'Set this computer’s clock, or the clock of the one that made the certificate.',
  },
  'authority-unknown': {
    what: issuer => `The node’s certificate is from ${issuer}, which this till does not trust.`,
    next: 'Give the certificate of the authority that made it.',
  },
  'other-name': {
    what: names => `The node’s certificate is for ${names}, not for this address.`,
    next: 'Use one of those, or give the node a certificate with this address.',
  },
  'own-certificate-unreadable': {
    what: () => 'What is given as this till’s certificate is not one.',
    next: 'Give it in PEM form, which begins with -----BEGIN CERTIFICATE-----.',
  },
  'own-key-unreadable': {
    what: () =>
      'The key of this till’s certificate is missing, or is no key, or is locked with a passphrase.',
    next: 'Give it in PEM form, which begins with -----BEGIN PRIVATE KEY-----.',
  },
  'own-key-of-another': {
    what: () => 'The key belongs to another certificate than the one that is given.',
    next: 'Give the two that were made together.',
  },
  'certificate-wanted': {
    what: () => 'The node wants to see a certificate of this till.',
    next: 'Give one, and its key, from an authority that the node trusts.',
  },
  'own-certificate-over': {
    what: day => `This till’s certificate ended on ${day}.`,
    next: 'Give this till a new one.',
  },
  'own-certificate-refused': {
    what: issuer => `The node does not take this till’s certificate, which is from ${issuer}.`,
    next: 'Give one from the authority that the node trusts, and check the clocks of both.',
  },
  'shut-out': {
    what: () => 'An admin shut this till out.',
    next: 'Only a new code lets it in again: from the computer with the nodes, under Cluster → Tills.',
  },
  'not-etcd': {
    what: () => 'Something answers there, and it is not etcd.',
    next: 'Check the port: etcd listens to its clients on 2379, as a rule.',
  },
  'no-leader': {
    what: () => 'It is etcd, and its cluster has no leader.',
    next: 'Start its other nodes: more than half of them must run.',
  },
  'user-wanted': {
    what: () => 'The cluster wants to know who signs in.',
    next: 'Give the user and the password that were made for this till.',
  },
  'user-refused': {
    what: user => `The cluster does not know ${user} with this password.`,
    next: 'Check both, or set the password anew with: etcdctl user passwd.',
  },
  'nobody-signs-in': {
    what: () => 'A user is given, and nobody signs in to this cluster.',
    next: 'Leave the user empty, or switch it on there with: etcdctl auth enable.',
  },
  'may-not-read': {
    what: namespace => `This till may not read everything that begins with ${namespace}.`,
    next: 'Give its role the right to read and write there.',
  },
  'may-not-write': {
    what: namespace => `This till may read what begins with ${namespace}, and not write it.`,
    next: 'Give its role the right to read and write there.',
  },
  'too-old-for-users': {
    what: version => `etcd ${version} has a fault by which one user can do what only another may.`,
    next: `Update it to ${floorsWithUsers.join(', ')} or newer, or use it without users in a network of your own.`,
  },
  'other-cluster': {
    what: () => 'This node belongs to another cluster than the first one.',
    next: 'Give the addresses of one cluster only.',
  },
  'own-cluster': {
    what: () => 'This is the cluster of this computer, which ends when this till does.',
    next: 'Give the addresses of another one.',
  },
}

export const connectionText = {
  steps: {
    name: 'Its name is known',
    route: 'It can be reached',
    encryption: 'It speaks as its address says',
    certificate: 'Its certificate is trusted',
    'own-certificate': 'It takes this till’s certificate',
    etcd: 'It is etcd, and has a leader',
    'sign-in': 'It lets this till in',
    rights: 'This till may read and write',
    version: 'Its version will do',
    cluster: 'It belongs to the same cluster',
  } satisfies Record<ConnectionStep, string>,
  problems,
}

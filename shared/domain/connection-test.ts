import { z } from 'zod'

/** The steps of a connection test, in order. Each runs only if the previous ones passed. */
export const connectionSteps = {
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
} as const
export type ConnectionStep = keyof typeof connectionSteps

interface Explained {
  step: ConnectionStep
  /** Describes the problem. `detail` comes from the node or this computer: a name, a day, a version. */
  what(detail: string): string
  next: string
}

/** Every connection problem, and what to do about it. */
const explained = {
  'name-unknown': {
    step: 'name',
    what: name => `No computer is called ${name}.`,
    next: 'Check how it is written, or give its address in figures.',
  },
  'name-unanswered': {
    step: 'name',
    what: name => `Nobody says where ${name} is: the name service does not answer.`,
    next: 'Check this computer’s network, or give the address in figures.',
  },
  'port-closed': {
    step: 'route',
    what: port => `The computer is there, and nothing listens on its port ${port}.`,
    next: 'Start etcd there, or check the port.',
  },
  'waits-for-nobody': {
    step: 'route',
    what: () => 'That computer is on, and waits for no till.',
    next: 'Open the application there. If it is open, an admin shut this till out, and it needs a new code.',
  },
  silent: {
    step: 'route',
    what: host => `${host} does not answer.`,
    next: 'Check that it is switched on, its cable, and the firewalls on the way.',
  },
  'speaks-plain': {
    step: 'encryption',
    what: () => 'The address says https, and the node does not encrypt.',
    next: 'Write http:// for it, or give the node a certificate.',
  },
  'speaks-tls': {
    step: 'encryption',
    what: () => 'The address says http, and the node encrypts.',
    next: 'Write https:// for it.',
  },
  'authority-unreadable': {
    step: 'certificate',
    what: () => 'What is given as the authority is not a certificate.',
    next: 'Give it in PEM form, which begins with -----BEGIN CERTIFICATE-----.',
  },
  'certificate-over': {
    step: 'certificate',
    what: day => `The node’s certificate ended on ${day}.`,
    next: 'Give the node a new one; it needs no restart. If that day is still to come, set this computer’s clock.',
  },
  'certificate-early': {
    step: 'certificate',
    what: day => `The node’s certificate only begins on ${day}.`,
    next: 'Set this computer’s clock, or the clock of the one that made the certificate.',
  },
  'authority-unknown': {
    step: 'certificate',
    what: issuer => `The node’s certificate is from ${issuer}, which this till does not trust.`,
    next: 'Give the certificate of the authority that made it.',
  },
  'other-name': {
    step: 'certificate',
    what: names => `The node’s certificate is for ${names}, not for this address.`,
    next: 'Use one of those, or give the node a certificate with this address.',
  },
  'own-certificate-unreadable': {
    step: 'own-certificate',
    what: () => 'What is given as this till’s certificate is not one.',
    next: 'Give it in PEM form, which begins with -----BEGIN CERTIFICATE-----.',
  },
  'own-key-unreadable': {
    step: 'own-certificate',
    what: () =>
      'The key of this till’s certificate is missing, or is no key, or is locked with a passphrase.',
    next: 'Give it in PEM form, which begins with -----BEGIN PRIVATE KEY-----.',
  },
  'own-key-of-another': {
    step: 'own-certificate',
    what: () => 'The key belongs to another certificate than the one that is given.',
    next: 'Give the two that were made together.',
  },
  'certificate-wanted': {
    step: 'own-certificate',
    what: () => 'The node wants to see a certificate of this till.',
    next: 'Give one, and its key, from an authority that the node trusts.',
  },
  'own-certificate-over': {
    step: 'own-certificate',
    what: day => `This till’s certificate ended on ${day}.`,
    next: 'Give this till a new one.',
  },
  'own-certificate-refused': {
    step: 'own-certificate',
    what: issuer => `The node does not take this till’s certificate, which is from ${issuer}.`,
    next: 'Give one from the authority that the node trusts, and check the clocks of both.',
  },
  'shut-out': {
    step: 'own-certificate',
    what: () => 'An admin shut this till out.',
    next: 'Only a new code lets it in again: from the computer with the nodes, under Cluster → Tills.',
  },
  'not-etcd': {
    step: 'etcd',
    what: () => 'Something answers there, and it is not etcd.',
    next: 'Check the port: etcd listens to its clients on 2379, as a rule.',
  },
  'no-leader': {
    step: 'etcd',
    what: () => 'It is etcd, and its cluster has no leader.',
    next: 'Start its other nodes: more than half of them must run.',
  },
  'user-wanted': {
    step: 'sign-in',
    what: () => 'The cluster wants to know who signs in.',
    next: 'Give the user and the password that were made for this till.',
  },
  'user-refused': {
    step: 'sign-in',
    what: user => `The cluster does not know ${user} with this password.`,
    next: 'Check both, or set the password anew with: etcdctl user passwd.',
  },
  'nobody-signs-in': {
    step: 'sign-in',
    what: () => 'A user is given, and nobody signs in to this cluster.',
    next: 'Leave the user empty, or switch it on there with: etcdctl auth enable.',
  },
  'may-not-read': {
    step: 'rights',
    what: namespace => `This till may not read everything that begins with ${namespace}.`,
    next: 'Give its role the right to read and write there.',
  },
  'may-not-write': {
    step: 'rights',
    what: namespace => `This till may read what begins with ${namespace}, and not write it.`,
    next: 'Give its role the right to read and write there.',
  },
  'too-old-for-users': {
    step: 'version',
    what: version => `etcd ${version} has a fault by which one user can do what only another may.`,
    next: 'Update it to 3.5.30 (3.6: 3.6.11) or newer, or use it without users in a network of your own.',
  },
  'other-cluster': {
    step: 'cluster',
    what: () => 'This node belongs to another cluster than the first one.',
    next: 'Give the addresses of one cluster only.',
  },
  'own-cluster': {
    step: 'cluster',
    what: () => 'This is the cluster of this computer, which ends when this till does.',
    next: 'Give the addresses of another one.',
  },
} satisfies Record<string, Explained>

const codes = Object.keys(explained) as [keyof typeof explained, ...(keyof typeof explained)[]]

/** A problem with the connection to a node. */
export const connectionProblem = z.looseObject({ code: z.enum(codes), detail: z.string() })
export type ConnectionProblem = z.infer<typeof connectionProblem>

/** The step that failed, what is wrong and what to do next, as sentences. */
export function explain({ code, detail }: ConnectionProblem): {
  step: ConnectionStep
  what: string
  next: string
} {
  const { step, what, next }: Explained = explained[code]
  return { step, what: what(detail), next }
}

/** The result of testing one node. */
export const nodeTest = z.looseObject({
  endpoint: z.string(),
  /** Absent if the test passed. */
  problem: connectionProblem.optional(),
  /** The node's version; undefined if it was not reached, or does not report it. */
  version: z.string().optional(),
  /** Which cluster it belongs to. */
  clusterId: z.string().optional(),
  /** Its version has known faults: good for a demonstration only. */
  belowFloor: z.boolean(),
  /** The node has users, which old etcd versions protect badly, and does not report its version. */
  isVersionHidden: z.boolean().optional(),
})
export type NodeTest = z.infer<typeof nodeTest>

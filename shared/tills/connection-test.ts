import { z } from 'zod'

/** The steps of a connection test, in order. Each runs only if the previous ones passed. */
export const connectionSteps = [
  'name',
  'route',
  'encryption',
  'certificate',
  'own-certificate',
  'etcd',
  'sign-in',
  'rights',
  'version',
  'cluster',
] as const
export type ConnectionStep = (typeof connectionSteps)[number]

/** Every connection problem, and the step that finds it. */
export const stepOfProblem = {
  'name-unknown': 'name',
  'name-unanswered': 'name',
  'port-closed': 'route',
  'waits-for-nobody': 'route',
  silent: 'route',
  'speaks-plain': 'encryption',
  'speaks-tls': 'encryption',
  'authority-unreadable': 'certificate',
  'certificate-over': 'certificate',
  'certificate-early': 'certificate',
  'authority-unknown': 'certificate',
  'other-name': 'certificate',
  'own-certificate-unreadable': 'own-certificate',
  'own-key-unreadable': 'own-certificate',
  'own-key-of-another': 'own-certificate',
  'certificate-wanted': 'own-certificate',
  'own-certificate-over': 'own-certificate',
  'own-certificate-refused': 'own-certificate',
  'shut-out': 'own-certificate',
  'not-etcd': 'etcd',
  'no-leader': 'etcd',
  'user-wanted': 'sign-in',
  'user-refused': 'sign-in',
  'nobody-signs-in': 'sign-in',
  'may-not-read': 'rights',
  'may-not-write': 'rights',
  'too-old-for-users': 'version',
  'other-cluster': 'cluster',
  'own-cluster': 'cluster',
} satisfies Record<string, ConnectionStep>

const codes = Object.keys(stepOfProblem) as [keyof typeof stepOfProblem, ...(keyof typeof stepOfProblem)[]]

/** A problem with the connection to a node. */
export const connectionProblem = z.looseObject({ code: z.enum(codes), detail: z.string() })
export type ConnectionProblem = z.infer<typeof connectionProblem>

/** The result of testing one node. */
export const nodeTest = z.looseObject({
  endpoint: z.string(),
  /** Absent if the test passed. */
  problem: connectionProblem.optional(),
  /** The node's version. Undefined if the node was not reached or does not report a version. */
  version: z.string().optional(),
  /** The cluster that the node belongs to. */
  clusterId: z.string().optional(),
  /** The node's version has known bugs and is only suitable for a demo. */
  belowFloor: z.boolean(),
  /** The node has users, and its version lets them read more than their permissions allow. */
  usersReadTooMuch: z.boolean().optional(),
  /** The node has users but does not report its version. This matters because old etcd versions protect users poorly. */
  isVersionHidden: z.boolean().optional(),
})
export type NodeTest = z.infer<typeof nodeTest>

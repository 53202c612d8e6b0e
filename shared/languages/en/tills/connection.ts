import { floorsWithUsers } from '../../../cluster/etcd-floor'
import type { ConnectionProblem, ConnectionStep } from '../../../tills/connection-test'

/** `detail` comes from the node or this computer: a name, date or version. */
const problems: Record<ConnectionProblem['code'], { what(detail: string): string; next: string }> = {
  'name-unknown': {
    what: name => `The hostname ${name} was not found.`,
    next: 'Check the spelling, or enter the IP address instead.',
  },
  'name-unanswered': {
    what: name => `The hostname ${name} could not be resolved because the DNS server is not responding.`,
    next: 'Check this computer’s network connection, or enter the IP address instead.',
  },
  'port-closed': {
    what: port => `The computer is reachable, but nothing is listening on port ${port}.`,
    next: 'Start etcd on that computer, or check the port.',
  },
  'waits-for-nobody': {
    what: () => 'That computer is on, but is not accepting connections from tills.',
    next: 'Open the application on that computer. If it is already open, an admin has revoked this till’s access and you need a new invitation code.',
  },
  silent: {
    what: host => `${host} is unreachable.`,
    next: 'Check that it is switched on and connected, and that no firewall is blocking the connection.',
  },
  'speaks-plain': {
    what: () => 'The address uses https, but the node does not use TLS.',
    next: 'Change the address to http://, or install a certificate on the node.',
  },
  'speaks-tls': {
    what: () => 'The address uses http, but the node requires TLS.',
    next: 'Change the address to https://.',
  },
  'authority-unreadable': {
    what: () => 'The CA certificate is not a valid certificate.',
    next: 'Provide it in PEM format, beginning with -----BEGIN CERTIFICATE-----.',
  },
  'certificate-over': {
    what: day => `The node’s certificate expired on ${day}.`,
    next: 'Install a new certificate on the node (no restart is needed). If that date is in the future, correct this computer’s clock.',
  },
  'certificate-early': {
    what: day => `The node’s certificate is not valid until ${day}.`,
    next: 'Check the clocks on this computer and on the computer that issued the certificate.',
  },
  'authority-unknown': {
    what: issuer => `The node’s certificate was issued by ${issuer}, which this till does not trust.`,
    next: 'Provide the issuer’s CA certificate.',
  },
  'other-name': {
    what: names => `The node’s certificate is for ${names}, not for this address.`,
    next: 'Use a name listed in the certificate, or issue the node with a certificate that includes this address.',
  },
  'own-certificate-unreadable': {
    what: () => 'This till’s client certificate is not a valid certificate.',
    next: 'Provide it in PEM format, beginning with -----BEGIN CERTIFICATE-----.',
  },
  'own-key-unreadable': {
    what: () => 'This till’s private key is missing, invalid or protected by a passphrase.',
    next: 'Provide it in PEM format, beginning with -----BEGIN PRIVATE KEY-----.',
  },
  'own-key-of-another': {
    what: () => 'The private key does not match the client certificate.',
    next: 'Provide a matching certificate and key.',
  },
  'certificate-wanted': {
    what: () => 'The node requires a client certificate.',
    next: 'Provide a certificate and key issued by a CA that the node trusts.',
  },
  'own-certificate-over': {
    what: day => `This till’s certificate expired on ${day}.`,
    next: 'Install a new certificate on this till.',
  },
  'own-certificate-refused': {
    what: issuer => `The node rejected this till’s certificate, which was issued by ${issuer}.`,
    next: 'Provide a certificate from a CA that the node trusts, and check the clocks on both computers.',
  },
  'shut-out': {
    what: () => 'An admin has revoked this till’s access.',
    next: 'To reconnect it, create a new invitation code under Cluster → Tills and updates on the computer that runs the nodes.',
  },
  'not-etcd': {
    what: () => 'The service at this address is not etcd.',
    next: 'Check the port. etcd normally uses 2379 for client connections.',
  },
  'no-leader': {
    what: () => 'The node is reachable, but its cluster has no leader.',
    next: 'Start the other nodes. More than half of them must be running.',
  },
  'user-wanted': {
    what: () => 'The cluster requires authentication.',
    next: 'Enter the username and password created for this till.',
  },
  'user-refused': {
    what: user => `The cluster rejected the username ${user} or its password.`,
    next: 'Check both, or reset the password with “etcdctl user passwd”.',
  },
  'nobody-signs-in': {
    what: () => 'You entered a username, but authentication is not enabled on this cluster.',
    next: 'Leave the username blank, or enable authentication with “etcdctl auth enable”.',
  },
  'may-not-read': {
    what: namespace => `This till does not have read access to all keys with the prefix ${namespace}.`,
    next: 'Grant its role read and write permission on that prefix.',
  },
  'may-not-write': {
    what: namespace => `This till has read-only access to keys with the prefix ${namespace}.`,
    next: 'Grant its role read and write permission on that prefix.',
  },
  'too-old-for-users': {
    what: version => `etcd ${version} has a bug that lets one user act with another user’s permissions.`,
    next: `Update it to ${floorsWithUsers.join(', ')} or newer, or run it without authentication on a private network.`,
  },
  'other-cluster': {
    what: () => 'This node belongs to a different cluster from the first node.',
    next: 'Enter addresses from one cluster only.',
  },
  'own-cluster': {
    what: () => 'This is this computer’s own cluster, which stops when the till is closed.',
    next: 'Enter the addresses of a different cluster.',
  },
}

export const connectionText = {
  steps: {
    name: 'Hostname resolves',
    route: 'Node is reachable',
    encryption: 'Protocol matches the address',
    certificate: 'Server certificate is trusted',
    'own-certificate': 'Client certificate is accepted',
    etcd: 'etcd is running and has a leader',
    'sign-in': 'Authentication succeeds',
    rights: 'Till has read and write access',
    version: 'Version is supported',
    cluster: 'Node is in the same cluster',
  } satisfies Record<ConnectionStep, string>,
  problems,
}

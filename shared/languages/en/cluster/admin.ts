import type { UnreadableValue } from '../../../cluster/keyspace-contract'
import { counted } from '../format'

export const adminText = {
  pages: {
    users: 'Users',
    salesQuery: 'Query sales',
    keyspace: 'Keyspace',
    unreadable: 'Unreadable values',
  },
  navigation: 'Administration',

  users: {
    title: 'Users',
    intro: 'The people who can sign in at this venue’s tills. Select a name to edit that user.',
    name: 'Name',
    username: 'Username',
    role: 'Role',
    email: 'Email',
    state: 'Status',
    active: 'active',
    disabled: 'disabled',
    you: 'you',
    newUser: 'New user',
    create: 'Create user',
    made: (name: string) => `${name} can now sign in.`,
    roleHint: {
      cashier: 'Sells at the counter.',
      manager: 'Sells, gives approvals, manages events and sees reports.',
      admin: 'Can do everything.',
    },
    again: 'Try again',
    change: (name: string) => `Edit ${name}`,
    maySignIn: 'Can sign in',
    disabledHint: 'The user is signed out of every till immediately. Their name stays on their past sales.',
    secrets: {
      password: 'New password',
      pin: 'New PIN',
      keep: 'Leave blank to keep the current one.',
    },
    ownRights:
      'Only another admin can change your role or disable your account. You can change your password and PIN in the user menu.',
    save: 'Save',
    saved: 'Saved. The change now applies at every till.',
  },

  salesQuery: {
    title: 'Query sales',
    intro:
      'Run a read-only SQL query on this till’s copy of the sales data. Amounts are in the smallest currency unit, such as cents.',
    question: 'Query',
    example: `SELECT event, sum(quantity) AS tickets, sum(paid_minor) / 100 AS paid
FROM sales
GROUP BY event
ORDER BY paid DESC`,
    examples: 'Saved examples',
    exampleNames: {
      purchases: 'Purchases by customer',
      revenue: 'Revenue by event type',
      buy: 'Available tickets',
      search: 'Filtered search',
    },
    run: 'Run',
    answer: 'Results',
    rows: (rows: number, more: boolean, revision: number) =>
      `${more ? 'The first ' : ''}${counted(rows, 'row')} at revision ${revision}${more ? ' (more available)' : ''}`,
    none: 'The query returned no rows.',
    schema: 'Schema',
    tables: 'Tables and columns',
  },

  keyspace: {
    title: 'Keyspace',
    intro:
      'A read-only view of all data in the cluster. Keys are shown without their namespace, and password hashes are hidden.',
    kind: 'Query type',
    kinds: { prefix: 'Prefix', get: 'Single key', range: 'Range' },
    prefix: 'Key prefix',
    key: 'Key',
    from: 'From key',
    to: 'To key (exclusive)',
    revision: 'At revision',
    revisionHint: 'latest',
    limit: 'Limit',
    run: 'Run',
    asJson: 'JSON for the “query” command:',
    copy: 'Copy',
    copied: 'Copied',
    shortcuts: 'Common prefixes',
    result: (rows: number, revision: number, more: boolean) =>
      `${more ? 'The first ' : ''}${counted(rows, 'key')} at revision ${revision}${more ? ' (more available)' : ''}`,
    nothing: (revision: number) => `No matching keys at revision ${revision}.`,
    notRun: 'Run a query to see the cluster’s data at a single revision.',
    columns: { key: 'Key', revision: 'Revision', value: 'Value' },
    details: 'Value',
    history: (created: number, modified: number) =>
      created === modified
        ? `Created at revision ${created}`
        : `Created at revision ${created}, last modified at ${modified}`,
    keyMissing: 'Enter a key.',
    toMissing: 'Enter the end of the range.',
    revisionWrong: 'Enter a whole number of 1 or more.',
  },

  unreadable: {
    title: 'Unreadable values',
    intro: 'This till cannot read these values and leaves them unchanged.',
    none: 'All values in the cluster are readable.',
    caption: 'Values that cannot be read',
    columns: { key: 'Key', problem: 'Problem', detail: 'Detail', revision: 'Revision', action: 'Action' },
    look: 'Show value',
    problems: {
      'not-json': 'not JSON',
      'wrong-shape': 'wrong format',
      'newer-version': 'newer version',
      'unknown-key': 'unknown key',
    } satisfies Record<UnreadableValue['problem'], string>,
    noSuchKind: 'the key type is not recognised',
    hints: {
      'not-json': 'This value was written by another program.',
      'wrong-shape': 'A field is missing or has the wrong type.',
      'newer-version': 'This value was written by a newer version of the application. Update this till.',
      'unknown-key': 'The application does not use this type of key.',
    } satisfies Record<UnreadableValue['problem'], string>,
  },
}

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
    intro: 'Who can sign in at the tills of this house. Choose a name to change it.',
    name: 'Name',
    username: 'Username',
    role: 'Role',
    email: 'E-mail',
    state: 'State',
    active: 'active',
    disabled: 'disabled',
    you: 'you',
    newUser: 'New user',
    create: 'Create user',
    made: (name: string) => `${name} can now sign in.`,
    roleHint: {
      cashier: 'Sells at the counter.',
      manager: 'Sells, edits prices and closes sales.',
      admin: 'Can do everything.',
    },
    again: 'Try again',
    change: (name: string) => `Change ${name}`,
    maySignIn: 'Can sign in',
    disabledHint: 'Signed out at every till at once. The name stays on what they sold.',
    secrets: {
      password: 'New password',
      pin: 'New PIN',
      keep: 'Leave empty to keep the present one.',
    },
    ownRights:
      'Only another admin can change your role or disable you. Your password and PIN are in the menu with your name.',
    save: 'Save',
    saved: 'Saved. It already applies at every till.',
  },

  salesQuery: {
    title: 'Query sales',
    intro:
      'Ask this till’s copy of all sales your own question, in SQL. Nothing can be changed. Amounts are in the smallest unit, such as cents.',
    question: 'Question',
    example: `SELECT event, sum(quantity) AS tickets, sum(paid_minor) / 100 AS paid
FROM sales
GROUP BY event
ORDER BY paid DESC`,
    examples: 'Saved examples',
    exampleNames: {
      purchases: 'Purchases of a person',
      revenue: 'Revenue by event type',
      buy: 'Tickets to buy',
      search: 'Search by filters',
    },
    run: 'Run',
    answer: 'Answer',
    rows: (rows: number, more: boolean, revision: number) =>
      `${more ? 'The first ' : ''}${counted(rows, 'row')} at revision ${revision}${more ? '; there are more' : ''}`,
    none: 'The answer has no rows.',
    schema: 'What you can ask about',
    tables: 'Tables and their columns',
  },

  keyspace: {
    title: 'Keyspace',
    intro:
      'Everything in the cluster, read-only. Keys are shown without the namespace; password hashes are never shown.',
    kind: 'Read',
    kinds: { prefix: 'Prefix', get: 'One key', range: 'Range' },
    prefix: 'Keys that start with',
    key: 'Key',
    from: 'From key',
    to: 'Up to, not including',
    revision: 'At revision',
    revisionHint: 'newest',
    limit: 'At most',
    run: 'Read',
    asJson: 'The same for the command line:',
    copy: 'Copy',
    copied: 'Copied',
    shortcuts: 'Common prefixes',
    result: (rows: number, revision: number, more: boolean) =>
      `${more ? 'The first ' : ''}${counted(rows, 'key')} at revision ${revision}${more ? '; there are more' : ''}`,
    nothing: (revision: number) => `No key matches at revision ${revision}.`,
    notRun: 'Choose what to read. The answer shows the cluster at one revision.',
    columns: { key: 'Key', revision: 'Revision', value: 'Value' },
    details: 'Value',
    history: (created: number, modified: number) =>
      created === modified
        ? `Created at revision ${created}`
        : `Created at revision ${created}, changed at ${modified}`,
    keyMissing: 'Type a key.',
    toMissing: 'Type where the range ends.',
    revisionWrong: 'Type a whole number, 1 or higher.',
  },

  unreadable: {
    title: 'Unreadable values',
    intro:
      'Values in the cluster that this till cannot understand. They are left as they are, and nothing else is affected.',
    none: 'Every value in the cluster can be read.',
    caption: 'Values that cannot be read',
    columns: { key: 'Key', problem: 'Problem', detail: 'Detail', revision: 'Revision', action: 'Action' },
    look: 'Show value',
    problems: {
      'not-json': 'not JSON',
      'wrong-shape': 'wrong shape',
      'newer-version': 'newer version',
      'unknown-key': 'unknown key',
    } satisfies Record<UnreadableValue['problem'], string>,
    noSuchKind: 'no kind of key has this name',
    hints: {
      'not-json': 'Something other than this application wrote it.',
      'wrong-shape': 'A field is missing or has the wrong type.',
      'newer-version': 'A newer version of this application wrote it. Update this till.',
      'unknown-key': 'This application does not use keys like this.',
    } satisfies Record<UnreadableValue['problem'], string>,
  },
}

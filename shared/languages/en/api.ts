import type { ApiKey, ApiTask } from '../../api/api-keys'
import type { ServerProblem } from '../../api/server-contract'
import { count, counted, isOne } from './format'

export const programsText = {
  title: 'Integrations',
  intro: 'Connect an online shop, calendar or script to read data and sell tickets.',

  server: {
    title: 'This till’s server',
    reach: 'Who can connect',
    reaches: { off: 'No one (off)', computer: 'This computer only', network: 'The venue’s network' },
    port: 'Port',
    portWrong: 'Enter a number up to 65535.',
    servesApi: 'Serve the API',
    servesWindow: 'Serve the kiosk',
    certificateFile: 'Certificate file (PEM)',
    keyFile: 'Private key file (PEM)',
    fileOptional: 'HTTPS only',
    fileWrong: 'Enter the full path of both files, or leave both blank.',
    encryption: {
      off: 'Integrations and customers’ browsers cannot connect to this till.',
      computer: 'Connections are not encrypted, but no data leaves this computer.',
      network:
        'Connections are not encrypted, so anyone monitoring the network can read keys, passwords, names and tickets. Add a certificate to encrypt them.',
      tls: 'Connections are encrypted with this certificate. Integrations and browsers must trust it.',
    },
    save: 'Save',
    on: 'on',
    off: 'off',
    failing: 'not listening',
    explainedAt: 'API documentation:',
    windowAt: 'Kiosk address:',
    problems: {
      'port-taken': 'Another program is using this port. Choose a different one.',
      'port-denied': 'This computer does not allow this port. Choose one above 1023.',
      certificate: 'The certificate and key cannot be read, or do not match. Check their paths.',
      failed: 'The server could not start. See this till’s log for details.',
    } satisfies Record<ServerProblem, string>,
  },

  keys: {
    title: 'API keys',
    list: 'All keys',
    name: 'Name',
    nameHint: 'Shown on orders and in the audit trail.',
    nameMissing: 'Enter a name, such as “Web shop”.',
    nameTaken: 'Another key already has this name.',
    task: 'Purpose',
    tasks: {
      sell: 'Sell',
      'read-events': 'Read events',
      'read-sales': 'Read sales',
      customers: 'Manage customers',
      'make-events': 'Create events',
      door: 'Door',
      other: 'Other',
    } satisfies Record<ApiKey['task'], string>,
    taskHints: {
      sell: 'Can hold and sell seats, email tickets and sign customers in. Cannot take cash or issue comps.',
      'read-events': 'Can read the programme and seat availability.',
      'read-sales': 'Can read all orders and sales totals, without customer names.',
      customers: 'Can read and create customers, including their addresses and notifications.',
      'make-events': 'Can create events with prices and put them on sale.',
      door: 'Can check tickets and admit customers, for example at a turnstile. Cannot see customer names.',
    } satisfies Record<ApiTask, string>,
    perMinute: 'Requests per minute',
    limit: (calls: number) => `${count(calls)} ${isOne(calls) ? 'request' : 'requests'} per minute`,
    perMinuteWrong: (most: number) => `Enter a number from 1 to ${count(most)}.`,
    none: 'There are no API keys yet.',
    newKey: 'New key',
    create: 'Create key',
    shownOnce: (name: string) => `Copy the key for “${name}” now. It will not be shown again.`,
    copy: 'Copy key',
    copied: 'Copied',
    revoke: 'Revoke',
    revokeNamed: (name: string) => `Revoke ${name}`,
    revoked: (name: string) =>
      `“${name}” has been revoked on all tills, and its held seats have been released. Its orders are not affected.`,
  },

  revoking: {
    question: (name: string) => `Revoke “${name}” on all tills? This cannot be undone.`,
    counting: 'Counting its holds and refunds…',
    held: (places: number) => `This will release ${counted(places, 'seat')} held in customers’ baskets.`,
    reserved: (places: number) =>
      `This key has reserved ${counted(places, 'seat')}, which you can release afterwards.`,
    owed: (refunds: number, money: string) =>
      `This integration still owes customers ${money} in ${counted(refunds, 'refund')}. The amount will move to your list of bank refunds unless you create a new key with the same name. These customers may have been told to contact the shop.`,
    yes: 'Revoke the key',
    no: 'Keep it',
  },

  share: {
    label: 'Unpaid seat limit (%)',
    hint: 'Applies to each event. Enter 100 for no limit.',
    wrong: 'Enter a whole number from 1 to 100.',
    upTo: (percent: number) => `Unpaid seats limited to ${percent}% per event`,
    none: 'No limit on unpaid seats',
    reserved: (places: number) => `${count(places)} currently reserved`,
    change: 'Limit…',
    changeNamed: (name: string) => `Limit for ${name}`,
    save: 'Save limit',
    keep: 'Cancel',
  },

  left: {
    title: (name: string, orders: number, places: number) =>
      `The revoked key “${name}” still has ${count(orders)} unpaid ${isOne(orders) ? 'reservation' : 'reservations'} for ${count(places)} ${isOne(places) ? 'seat' : 'seats'}.`,
    release: 'Release the seats',
    question: (name: string) =>
      `Release all reservations made by “${name}”? The customers will lose their seats.`,
    answers: { yes: 'Release', no: 'Keep them' },
    released: (places: number) =>
      `${count(places)} ${isOne(places) ? 'seat is' : 'seats are'} available again.`,
  },
}

import { count, counted } from './format'

export const stripeText = {
  title: 'Stripe',
  experimental: 'Experimental',
  intro:
    'With a Stripe account, you can take cards on a reader at the counter, email payment links and refund without the card. This integration has been tested only against a simulation of Stripe, so compare your first payments with Stripe’s dashboard.',
  simulated: {
    title: 'Payments are simulated here.',
    body: 'You need no account, and no money moves. Reserve some tickets and choose “Email a payment link” to try it. To use a Stripe sandbox instead, paste its test key below.',
  },
  account: {
    title: 'Account',
    live: 'Live',
    test: 'Sandbox',
    tills: 'Tills that have the key',
    noTill: 'No till has the key.',
    running: 'Running',
    notRunning: 'Not running',
    kept: {
      system: 'This till’s key is encrypted by the operating system. It is never included in a backup.',
      file: 'This till’s key is stored unencrypted, in a file that only this computer’s user can read. It is never included in a backup.',
      nowhere: 'This till does not have the key. Paste it below to use Stripe here.',
    },
    disconnect: 'Disconnect Stripe',
    question: 'Disconnect this account? Every till will delete its key.',
    yes: 'Disconnect',
    no: 'Stay connected',
  },
  key: {
    title: 'Key for this till',
    replace: 'New key for this till',
    create: 'In Stripe’s dashboard, open “API keys” and create a restricted key with these permissions:',
    createTest: 'In your Stripe sandbox, open “API keys” and create a restricted key with these permissions:',
    label: 'Restricted key',
    hint: 'The key stays on this till and is never shown again. Paste one at each till that uses Stripe.',
    save: 'Check and save key',
    saved: 'The key has all the permissions and has been saved.',
  },
  link: {
    title: 'Payment link',
    send: 'Email a payment link',
    again: 'Email link again',
    open: (amount: string, when: string) => `Payment link for ${amount} · created ${when}`,
    ended: 'The payment link no longer works, because the order has changed or expired. Send a new one.',
    copy: 'Copy payment link',
    copied: 'Link copied',
    simulation: 'Simulation',
    openPage: 'Open the payment page',
    noServer: 'No mail server has been set up, so the email will wait in the outbox.',
    paying: 'The customer is paying online.',
    payingNext:
      'The sale completes automatically once Stripe confirms the payment. Do not take another payment.',
    settle:
      'This online payment is normally resolved automatically. If it is stuck, a manager can look it up in Stripe’s dashboard and record the result here.',
  },
  manyLinks: {
    title: 'Payment links',
    linked: (linked: number, all: number) =>
      `Unpaid orders that have a payment link: ${count(linked)} of ${count(all)}.`,
    send: 'Email payment links',
    question: (orders: number) =>
      `Email a payment link for ${counted(orders, 'unpaid order', 'unpaid orders')}?`,
    answers: { yes: 'Send links', no: 'Cancel' },
    sent: (sent: number, all: number) => `Links sent: ${count(sent)} of ${count(all)}.`,
    stay: 'Keep this page open until it has finished.',
    failed: 'These customers did not get a link',
  },
  alerts: {
    kinds: {
      disputed: {
        what: (amount: string) => `A card payment of ${amount} has been disputed.`,
        next: 'Accept the dispute or submit evidence in Stripe’s dashboard. The payment cannot be refunded here, and the tickets remain valid.',
      },
      refunded: {
        what: (amount: string) => `${amount} was refunded in Stripe’s dashboard.`,
        next: 'The tickets are still valid. To cancel them, refund them to the card on the order, which sends no more money.',
      },
      'refund-failed': {
        what: (amount: string) => `A card refund of ${amount} has failed.`,
        next: 'The refund is due again. Contact the customer and pay it in another way.',
      },
      'no-order': {
        what: (amount: string) => `A card payment of ${amount} is not recorded on any order.`,
        next: 'Find the payment in Stripe’s dashboard, and refund it there unless the customer has received tickets for it.',
      },
      'not-received': {
        what: (amount: string) => `A card payment of ${amount} was never received.`,
        next: 'The order records the payment, but Stripe has cancelled it. Contact the customer, then correct the payment or cancel the tickets.',
      },
    },
    view: 'View alerts',
    more: (alerts: number) => `${counted(alerts, 'more alert', 'more alerts')} from Stripe`,
    respondBy: (when: string) => `Respond by ${when}.`,
    scanned: (tickets: number) => `Tickets scanned at the door: ${count(tickets)}. The order shows when.`,
    notScanned: 'None of the tickets has been scanned at the door.',
    payment: (id: string) => `Stripe payment ${id}`,
    reason: (code: string) => `Reason: ${code}`,
    openOrder: 'Open order',
    dismiss: 'Dismiss alert',
  },
  troubles: {
    noKey: {
      what: 'No running till has the Stripe key.',
      next: 'Start a till that has it, or paste the key under Manage → Stripe.',
    },
    delayed: 'Online payments and refunds are delayed.',
    unfunded: (refunds: number) =>
      `${counted(refunds, 'refund is', 'refunds are')} waiting for funds at Stripe.`,
    unfundedNext: 'Add funds to your balance in Stripe’s dashboard. Stripe then pays automatically.',
  },
}

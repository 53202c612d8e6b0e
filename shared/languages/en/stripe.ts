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
}

import type { MailCause, MailState } from '../../mail/mail'
import { count, counted, listOf, tickets } from './format'

type AttachmentKind = 'tickets' | 'receipt' | 'invoice' | 'reservation'

const states: Record<MailState, string> = {
  waiting: 'Waiting',
  sending: 'Sending',
  sent: 'Sent',
  uncertain: 'Uncertain',
  bounced: 'Not delivered',
  dropped: 'Not sent',
  other: 'Other',
}

const causes: Record<MailCause, string> = {
  'unknown-host': 'The server was not found. Check the server name and this till’s network connection.',
  unreachable:
    'The server is unreachable. Check the server name, the port and this till’s network connection.',
  'no-answer': 'The server is not responding. Check that the port matches the encryption setting.',
  'no-encryption': 'The server does not support this type of encryption on this port.',
  certificate: 'The server’s certificate is untrusted, has expired or was issued for a different name.',
  'sign-in': 'The server rejected the username or password.',
  'app-password':
    'Your provider requires an app password instead of the account password. Create one in the account’s security settings.',
  'no-passwords': 'Your provider no longer supports sending with a password. Use an SMTP relay.',
  limit:
    'Your provider’s sending limit has been reached. The remaining emails will be sent automatically, starting with the most urgent.',
  'no-till':
    'None of the running tills has the mail server password. Switch on a till that has it, or ask an admin to enter it under Manage → Email.',
  sender: 'The server rejected the sender. Check the sender address and username.',
  recipient: 'The server rejected this address. Check the spelling.',
  content: 'The server rejected the message. It may be too large.',
  later: 'The server cannot accept the message at the moment.',
  returned: 'The message bounced. Check the address with the customer.',
  'cut-off': 'The server may have accepted the message, but no confirmation was received.',
  restored: 'The message may have been sent before the backup was restored.',
  'no-address': 'The recipient has no email address.',
  unwritable: 'The till could not prepare the message.',
  outdated: 'The message was out of date before it could be sent.',
  withdrawn: 'The message was withdrawn.',
  other: 'Update this till to see the reason.',
}

const subjects: Record<AttachmentKind, string> = {
  tickets: 'Your tickets',
  receipt: 'Your receipt',
  invoice: 'Your invoice',
  reservation: 'Your reservation',
}

export const mailText = {
  title: 'Email',
  states,
  causes,
  noServer: 'The email will be sent once a mail server has been set up.',
  nextTry: (when: string) => `Next attempt: ${when}.`,
  answer: (words: string) => `Server response: ${words}`,
  address: 'Email address',
  wrongAddress: 'Enter a single address, such as name@example.org.',
  send: 'Send',
  cancel: 'Cancel',
  sendOrder: 'Send by email',
  sendAgain: 'Send again',
  otherAddress: 'To another address',
  tryNow: 'Retry now',
  withdraw: 'Withdraw',
  settle: 'Mark resolved',
  bounced: 'The email was not delivered.',
  uncertain: 'The email may not have been sent.',
  outbox: {
    title: 'Outbox',
    intro: 'Emails that are waiting to be sent or need attention.',
    noServer: 'No mail server has been set up.',
    noServerNext:
      'Messages are kept for 30 days and can be printed. An admin can set up the server under Manage → Email.',
    stopped: 'Sending is paused',
    allAgain: 'Resend all',
    withUncertain: 'Include emails marked Uncertain, which may arrive twice',
    empty: 'No emails are waiting.',
    more: (n: number) => `${counted(n, 'more message')} not shown`,
    order: (number: string) => `Order ${number}`,
    kinds: {
      code: 'Verification code',
      'tickets-replaced': 'New tickets',
      'reservation-released': 'Reservation cancelled',
      'password-changed': 'Password changed',
      news: 'Notification',
      'later-news': 'Notification',
      offer: 'Waiting list offer',
      'payment-link': 'Payment link',
      'payment-not-taken': 'Card not charged',
      'organiser-page': 'Promoter’s sales figures',
    },
    read: 'View',
    print: 'Print',
    back: 'Back',
    papers: 'Open the order to see its tickets, receipt and invoice.',
  },
  server: {
    title: 'Mail server',
    none: 'None',
    provider: 'Provider',
    providers: { other: 'Another provider', gmail: 'Gmail', microsoft: 'Microsoft 365' },
    needs: {
      other:
        'Gmail needs an app password and Microsoft 365 needs a relay. Choose either provider to see the steps.',
      gmail:
        'Turn on 2-Step Verification in your Google account, create an app password and enter it below. Use your full email address as the username. A free account can send about 500 emails a day.',
      microsoft:
        'Microsoft 365 is phasing out sending with a password. Ask your Microsoft 365 administrator to add a connector (SMTP relay) for the venue’s static IP address. For the server, enter your domain’s MX host, which ends in mail.protection.outlook.com. Leave the username and mailbox blank.',
    },
    perDay: 'Daily email limit',
    perDayHint: 'Your provider’s limit, if there is one.',
    wrongPerDay: `Enter a number from 1 to ${count(1_000_000)}, or leave the field blank.`,
    passwordAt: (tills: readonly string[]) =>
      `Only tills where the password was entered can send email: ${listOf(tills)}.`,
    passwordNowhere: 'No till has the password. Enter it on each till that should send email.',
    savedWithPassword: 'Saved. The password is stored on this till.',
    forgotten: 'This till no longer sends emails.',
    forget: 'Stop sending from this till',
    host: 'Outgoing server (SMTP)',
    hostHint: 'Without a server, emails wait in the outbox.',
    port: 'Port',
    encryption: 'Encryption',
    encryptions: { starttls: 'STARTTLS', tls: 'TLS', none: 'None' },
    unencrypted: 'Without encryption, other people on the network can read the password and tickets.',
    sender: 'Sender address',
    user: 'Username',
    userHint: 'Leave blank if the server does not require one.',
    password: 'Password',
    passwordKept: 'The saved password is hidden. Leave blank to keep it.',
    passwordNeeded: 'Enter the password for these settings.',
    mailbox: 'Incoming server (IMAP)',
    mailboxHint: 'Optional. Tills check the sender’s mailbox for bounces and unsubscribe requests.',
    mailboxPort: 'IMAP port',
    mailboxEncryption: 'IMAP encryption',
    mailboxNeedsUser: 'Enter a username to use an incoming server.',
    ownCertificate: 'The server uses a self-signed certificate',
    certificate: 'Certificate to trust (PEM)',
    wrongCertificate: 'Paste the text from BEGIN CERTIFICATE to END CERTIFICATE, including the dashes.',
    wrongHost: 'Enter only the server name, such as mail.example.org.',
    wrongPort: `Enter a port from 1 to ${count(65_535)}.`,
    test: 'Send a test message',
    tested: (address: string) => `The server accepted a test message for ${address}.`,
    notSent: 'The test message was not sent.',
    mailboxRead: 'Connected to the mailbox.',
    mailboxFailed: 'Could not read the mailbox.',
  },
  links: {
    title: 'Links in emails',
    address: 'Public kiosk address',
    hint: 'Enter this only if customers can reach the kiosk over the internet. Without it, emails have no links to the kiosk, so customers type in their codes and unsubscribe by email.',
    wrong: 'Enter a full address, such as https://tickets.example.org.',
  },
  /** The text of emails to customers. */
  letter: {
    greeting: (name: string | undefined) => (name ? `Dear ${name},` : 'Hello,'),
    stop: 'Unsubscribe',
    stopByMail: 'Unsubscribe by email',
    regards: 'Kind regards',
    subject: (paper: AttachmentKind, number: string, event: string | undefined) =>
      `${subjects[paper]}${event ? ` for ${event}` : ''} (${number})`,
    cancelled: (performance: string) => `We are sorry to tell you that ${performance} has been cancelled.`,
    order: {
      stands: (number: string) => `Thank you for your order ${number}.`,
      returned: (number: string) => `Your order ${number} no longer has any valid tickets.`,
      ended: (number: string) => `Your order ${number} has been cancelled and is no longer valid.`,
    },
    attached: (papers: readonly AttachmentKind[]) => `Please find your ${listOf(papers)} attached.`,
    tickets,
    renewalMoved:
      'Your usual seats are not available on every date. On those dates we have given you the nearest seats, together where possible, as shown below.',
    renewalSubject: (name: string) => `Your seats for ${name}`,
    renewal: (name: string, hasLink: boolean) =>
      `We are holding your seats for ${name}. To renew, please ${hasLink ? 'pay online or at the box office' : 'give your name at the box office and pay for them'}.`,
    totalPaid: (amount: string) => `Total paid: ${amount}`,
    seeOrder: 'View your order',
    qrCode: 'QR code',
    payOnline: (amount: string) => `Pay ${amount} by card`,
    afterPayingOnline: 'We will email you as soon as we have confirmed your payment.',
    stripePage: {
      order: (number: string) => `Order ${number}`,
      beforePaying:
        'Your card is charged only when the box office has confirmed your order. Your tickets then follow by email.',
      afterPaying:
        'Thank you. Your tickets and receipt will follow by email. If the box office is closed, they may not arrive until it opens.',
      closed:
        'This link has already been used or is no longer valid. Please check your email, or contact the box office.',
    },
    notTaken: {
      subject: (number: string) => `Your card has not been charged (${number})`,
      says: (amount: string, number: string) =>
        `We could not accept your online payment of ${amount} for order ${number}, so we have not taken it. Your bank may show the amount as pending for a few days.`,
      giftSpent: 'Your gift card no longer had enough on it to pay its part.',
      order: {
        paid: 'Your order had already been paid for, so there is nothing more to do.',
        open: 'Your order is still unpaid. If you do not receive a new payment link, please contact the box office.',
        ended: 'We are sorry that these tickets are no longer reserved for you.',
      },
    },
    atDoor:
      'Please show your tickets at the door, on your phone or on paper. Each ticket can be used only once.',
    moved: 'Some of your seats have changed. Your existing tickets are still valid for the new seats.',
    replaced: {
      subject: (number: string) => `Your new tickets (${number})`,
      says: (number: string) =>
        `We have issued new tickets for your order ${number}. The tickets they replace are no longer valid.`,
      attached: 'Please use the attached tickets.',
      ask: 'If you have not received the new tickets, please contact the box office.',
    },
    released: {
      subject: (number: string) => `Your reservation has been cancelled (${number})`,
      says: (number: string) =>
        `Your reservation ${number} has been cancelled, and we are no longer holding these tickets for you. If you were not expecting this, please contact the box office.`,
    },
    test: {
      subject: 'Test message from the box office',
      body: 'Your box office email settings are working.',
    },
  },
}

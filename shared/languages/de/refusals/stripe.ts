import type { stripeRefusals } from '../../../stripe/refusals'
import { permissionNames, type StripeTrouble } from '../../../stripe/stripe'
import type { RefusalTexts, Sentence } from '../../sentence'
import { formatMoney } from '../format'

const troubles: Record<StripeTrouble, Sentence> = {
  'not-set-up': {
    what: 'Stripe ist nicht eingerichtet.',
    next: 'Die Leitung kann unter Verwaltung → Stripe ein Konto verbinden.',
  },
  'no-key': {
    what: 'Diese Kasse hat den Stripe-Schlüssel nicht.',
    next: 'Nehmen Sie eine Kasse, die ihn hat, oder bitten Sie die Leitung, ihn unter Verwaltung → Stripe einzufügen.',
  },
  'key-revoked': {
    what: 'Stripe nimmt den Schlüssel nicht an. Vielleicht ist er abgelaufen oder wurde gelöscht.',
    next: 'Die Leitung muss einen neuen Schlüssel erstellen und unter Verwaltung → Stripe einfügen.',
  },
  'lacks-permission': {
    what: 'Dem Stripe-Schlüssel fehlt eine Berechtigung.',
    next: 'Fügt die Leitung ihn unter Verwaltung → Stripe erneut ein, sieht sie, welche.',
  },
  unreachable: {
    what: 'Stripe ist nicht erreichbar.',
    next: 'Prüfen Sie die Internetverbindung und versuchen Sie es erneut.',
  },
  busy: { what: 'Stripe erhält gerade zu viele Anfragen.', next: 'Versuchen Sie es gleich noch einmal.' },
  failing: { what: 'Bei Stripe gibt es eine Störung.', next: 'Versuchen Sie es in einigen Minuten erneut.' },
  rejected: {
    what: 'Stripe hat die Anfrage abgelehnt.',
    next: 'Prüfen Sie das Konto im Dashboard von Stripe.',
  },
}

export const stripeSentences: RefusalTexts<typeof stripeRefusals> = {
  STRIPE_FAILED: ({ why, message }) =>
    message ? { ...troubles[why], what: `Stripe hat die Anfrage abgelehnt: ${message}` } : troubles[why],
  STRIPE_KEY_REFUSED: ({ why, lacks = [] }) =>
    ({
      'not-a-key': {
        what: 'Das ist kein Stripe-Schlüssel, den die Kasse verwenden kann.',
        next: 'Fügen Sie einen eingeschränkten Schlüssel ein. Er beginnt mit rk_.',
      },
      'needs-live': {
        what: 'Das ist ein Testschlüssel. Er gilt nur in der Demo und in der Übung.',
        next: 'Fügen Sie einen Live-Schlüssel ein. Er beginnt mit rk_live_.',
      },
      'needs-test': {
        what: 'In der Demo und in der Übung lässt sich kein Live-Schlüssel verwenden.',
        next: 'Fügen Sie einen Testschlüssel ein. Er beginnt mit rk_test_.',
      },
      'other-account': {
        what: 'Dieser Schlüssel gehört zu einem anderen Stripe-Konto.',
        next: 'Fügen Sie einen Schlüssel des verbundenen Kontos ein oder trennen Sie dieses zuerst.',
      },
      'not-proven': {
        what: 'Der Zahlungstest wurde noch nicht bestanden.',
        next: 'Führen Sie ihn mit einem Testschlüssel aus und fügen Sie dann den Live-Schlüssel erneut ein.',
      },
      lacks: {
        what: `Diesem Schlüssel fehlen Berechtigungen: ${lacks.map(name => permissionNames[name]).join(', ')}.`,
        next: 'Ergänzen Sie sie im Dashboard von Stripe und fügen Sie den Schlüssel erneut ein.',
      },
    })[why],
  STRIPE_IN_USE: ({ links, refunds }) => ({
    what: `Stripe wird noch verwendet. Offene Zahlungslinks: ${links}. Laufende Erstattungen: ${refunds}.`,
    next: 'Warten Sie, bis die Erstattungen abgeschlossen und die Aufträge bezahlt oder freigegeben sind.',
  }),
  BELOW_STRIPE_MINIMUM: ({ minimumMinor, currency }) => ({
    what: `Stripe bucht keine Beträge unter ${formatMoney(minimumMinor, currency)} ab.`,
    next: 'Wählen Sie eine andere Zahlungsart.',
  }),
  CARD_UNDECIDED: () => ({
    what: 'Das Lesegerät hat diese Karte möglicherweise belastet.',
    next: 'Fragen Sie den Status erneut ab. Die Plätze bleiben belegt, bis Stripe antwortet.',
  }),
  RESERVATION_OVERDUE: ({ number }) => ({
    what: `Die Reservierung ${number} ist abgelaufen.`,
    next: 'Verlängern Sie sie und senden Sie dann den Zahlungslink.',
  }),
  CANNOT_REFUND_CARD: ({ why, leftMinor, currency }) =>
    why === 'needs-card'
      ? {
          what: 'Eine Interac-Zahlung lässt sich nur erstatten, wenn die Karte am Lesegerät ist.',
          next: 'Bitten Sie um die Karte oder erstatten Sie auf andere Weise.',
        }
      : {
          what:
            why === 'disputed'
              ? 'Diese Kartenzahlung wurde angefochten und lässt sich hier nicht erstatten.'
              : 'Diese Kartenzahlung wurde im Dashboard von Stripe erstattet und lässt sich hier nicht noch einmal erstatten.',
          next:
            leftMinor > 0
              ? `Sie können bis zu ${formatMoney(leftMinor, currency)} als Erstattung auf die Karte buchen. Dabei fließt kein weiteres Geld.`
              : 'Die Leitung muss das im Dashboard von Stripe klären.',
        },
}

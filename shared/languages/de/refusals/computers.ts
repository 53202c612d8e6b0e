import type { ComputersReason, computersRefusals } from '../../../computers/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons = (detail: string): Record<ComputersReason, Sentence> => ({
  'not-shared': {
    what: 'Noch hält kein anderer Computer die Daten.',
    next: 'Laden Sie unter Cluster → Kassen einen ein.',
  },
  unknown: { what: 'Dieser Computer gehört nicht mehr zum Haus.', next: 'Wählen Sie einen anderen.' },
  itself: {
    what: 'Ein Computer kann sich nicht selbst aussperren.',
    next: 'Tun Sie das an einem anderen Computer.',
  },
  needed: {
    what: `Ohne ${detail} würde der Verkauf stoppen.`,
    next: 'Schalten Sie erst die anderen ein, oder wählen Sie einen anderen Hauptcomputer.',
  },
  'too-few': {
    what: 'Dazu müssen drei Computer laufen, die die Daten halten.',
    next: 'Schalten Sie sie ein, oder laden Sie einen weiteren ein.',
  },
  silent: {
    what: `${detail} antwortet nicht.`,
    next: 'Prüfen Sie, ob der Computer läuft und in diesem Netzwerk ist.',
  },
  'no-data': {
    what: `${detail} hat keine Kopie der Daten.`,
    next: 'Wählen Sie einen Computer, der eine hat.',
  },
  sells: {
    what: `${detail} antwortet und verkauft.`,
    next: 'Niemand muss übernehmen. Warten Sie einen Moment.',
  },
  further: { what: `${detail} hat neuere Daten als dieser Computer.`, next: 'Übernehmen Sie dort.' },
  votes: {
    what: 'Das Haus braucht diesen Computer zum Verkaufen.',
    next: 'Wählen Sie erst unter Cluster → Zustand einen anderen Hauptcomputer.',
  },
  'older-etcd': {
    what: `Das etcd dieses Computers ist älter als das des Hauses, und etcd ${detail} ließ sich nicht herunterladen.`,
    next: 'Verbinden Sie den Computer mit dem Internet oder aktualisieren Sie ihn, und geben Sie den Code erneut ein.',
  },
  busy: { what: 'Eine Übernahme oder Wiederherstellung läuft.', next: 'Warten Sie das Ende ab.' },
  password: {
    what: 'Benutzername und Passwort gehören zu niemandem aus Leitung oder Administration.',
    next: 'Prüfen Sie beides, und versuchen Sie es erneut.',
  },
  'no-second-cluster': {
    what: 'Es steht kein zweiter Cluster zur Wahl.',
    next: 'Falls einer ausgeschaltet wurde, darf er erst wieder verkaufen, wenn er neu beigetreten ist.',
  },
  failed: { what: 'Das hat nicht geklappt.', next: detail },
})

export const computersSentences: RefusalTexts<typeof computersRefusals> = {
  COMPUTERS_REFUSED: ({ reason, detail }) => reasons(detail)[reason],
}

import type { Catalogue } from '../..'
import { listOf } from '../format'

export const secondClusterText: Catalogue['secondClusterText'] = {
  runningOn: computers =>
    `Dieses Haus läuft getrennt auch auf ${computers.length > 0 ? listOf(computers) : 'einem anderen Computer'}`,
  advice: {
    bothSell: 'Rufen Sie sofort die Administration, denn jeder Platz kann hier und dort verkauft werden.',
    otherWaits:
      'Dort wird nicht verkauft. Machen Sie wie gewohnt weiter, und sagen Sie der Administration Bescheid.',
    held: 'Rufen Sie die Administration, denn diese Kasse verkauft erst, wenn entschieden ist, welcher Computer weitermacht.',
    kept: 'Verkaufen Sie hier weiter, während die anderen Kassen wieder beitreten.',
  },
  open: 'Entscheiden…',
  back: 'Zurück',
  selling: {
    title: 'Wählen Sie, welcher Cluster bleibt',
    about: 'Zwei Cluster dieses Hauses laufen mit getrennten Daten und können dieselben Plätze verkaufen.',
  },
  held: {
    title: 'Dieses Haus läuft schon auf einem anderen Computer',
    about:
      'Damit kein Platz doppelt verkauft wird, startet diese Kasse erst, wenn die Administration entschieden hat oder der andere Computer ausgeschaltet ist.',
  },
  rejoining: {
    title: 'Diese Kasse tritt dem Haus wieder bei',
    about:
      'Die Administration hat sich für die Daten des anderen Computers entschieden. Lassen Sie diesen Computer an: Die Kasse startet neu und bringt ihre Verkäufe mit.',
  },
  needsCode:
    'Diese Kasse konnte nicht von selbst beitreten. Erstellen Sie im anderen Cluster einen Einladungscode, und geben Sie ihn hier ein.',
  sides: { this: 'Dieser Cluster', other: 'Der andere Cluster' },
  thisComputer: 'Dieser Computer',
  unnamed: { this: 'diesem Computer', other: 'dem anderen Computer' },
  isSelling: 'Verkauft',
  isNotSelling: 'Verkauft nicht',
  keep: { this: 'Diesen Cluster behalten', other: 'Den anderen Cluster behalten' },
  which:
    'Behalten Sie den Cluster, mit dem Ihre Kassen arbeiten. Haben Sie eine Sicherung eingespielt, um einen Computer zu ersetzen, ist das meist der neue.',
  consequence: computers =>
    `Der Verkauf endet auf ${computers}. Die Kassen dort treten dem gewählten Cluster bei und bringen ihre Verkäufe mit. Doppelt verkaufte Plätze stehen danach unter Cluster → Sicherungen. Nichts wird gelöscht. Der Hauptcomputer des gewählten Clusters muss danach eingeschaltet bleiben, sonst kann keine Kasse verkaufen.`,
  username: 'Benutzername (Administration)',
  question: computers => `Den Verkauf auf ${computers} jetzt beenden?`,
  answers: { yes: 'Ja, beenden und beitreten', no: 'Abbrechen' },
  chosen: {
    this: admin => `${admin} hat diesen Cluster gewählt`,
    other: admin => `${admin} hat den anderen Cluster gewählt`,
  },
  outcomes: {
    waiting:
      'Der andere Cluster hat noch nicht zugestimmt. Dauert das über eine Minute, treffen Sie dort dieselbe Wahl.',
    contradicted:
      'Dort wurde das Gegenteil gewählt, daher gilt keine Wahl. Einigen Sie sich, und wählen Sie erneut.',
    agreed: 'Der andere Cluster verkauft nicht mehr, und seine Kassen treten wieder bei.',
  },
}

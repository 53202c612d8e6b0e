import type { RefusalData } from '../../../contract/refusals'
import type { hallRefusals } from '../../../halls/refusals'
import type { RefusalTexts } from '../../sentence'
import { counted, isOne, listOf } from '../format'
import { says, unchanged } from './phrases'

const notMoved = ({ count: n, names }: RefusalData<'NOT_MOVED'>) => {
  const whose = names.length > 5 ? `${names.slice(0, 5).join(', ')} …` : listOf(names)
  const places = counted(n, 'betroffener Platz', 'betroffene Plätze')
  return {
    held: says(
      `${places} ${isOne(n) ? 'wird' : 'werden'} gerade an ${whose} verkauft.`,
      'Warten Sie, bis dieser Verkauf beendet ist.',
    ),
    'missing-sale': says(
      `${places} ${isOne(n) ? 'ist' : 'sind'} für einen fehlenden Verkauf zurückgelegt.`,
      'Ein Admin muss zuerst darüber entscheiden.',
    ),
    standing: says(
      `In ${whose} ${isOne(n) ? 'ist' : 'sind'} ${counted(n, 'Platz', 'Plätze')} vergeben, mehr als der neue Plan dort hat.`,
      'Tauschen Sie diese Tickets zuerst um oder erstatten Sie sie, oder geben Sie dem Bereich mehr Plätze.',
    ),
    'no-seats': says(
      `Für ${counted(n, 'Gast', 'Gäste')} ist kein Platz mehr frei: ${whose}.`,
      'Entsperren Sie Plätze, oder tauschen Sie diese Tickets zuerst um oder erstatten Sie sie.',
    ),
    changed: says(
      'Ein Verkauf oder jemand anderes hat diese Vorstellung inzwischen geändert.',
      `${unchanged} Prüfen Sie sie noch einmal.`,
    ),
    'too-many': says(
      'Es würden sich zu viele Plätze auf einmal ändern.',
      `${unchanged} Geben Sie einen Teil der Änderung frei, ziehen Sie um, und wiederholen Sie das.`,
    ),
    moving: says('Die Gäste des letzten Umzugs werden noch umgesetzt.', 'Warten Sie einige Sekunden.'),
    cancelled: says('Diese Vorstellung ist abgesagt.', 'Sie bleibt auf ihrem Plan.'),
    retired: says('Diese Fassung ist nicht mehr freigegeben.', 'Wählen Sie die freigegebene Fassung.'),
  }
}

export const hallSentences: RefusalTexts<typeof hallRefusals> = {
  HALL_TAKEN: ({ name }) =>
    says(
      name ? `${name} bearbeitet gerade diesen Saal.` : 'Ein anderes Fenster hat diesen Saal übernommen.',
      'Es wurde nichts gespeichert. Übernehmen Sie den Saal, um weiterzumachen.',
    ),
  HALL_IN_USE: ({ name, performances }) =>
    says(
      `${performances} ${isOne(performances) ? 'Vorstellung nutzt' : 'Vorstellungen nutzen'} ${name}.`,
      `${unchanged} Ziehen Sie stattdessen seine freigegebenen Fassungen zurück.`,
    ),
  PLAN_UNFIT: () =>
    says('Dieser Plan kann so nicht freigegeben werden.', 'Die Zeile unter dem Plan sagt, was nicht stimmt.'),
  NOT_MOVED: obstacle => notMoved(obstacle)[obstacle.kind],
}

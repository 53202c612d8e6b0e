import { exampleFolder } from '../../../base/paths'
import type { clusterRefusals } from '../../../cluster/refusals'
import type { RefusalTexts } from '../../sentence'
import { maintenanceText } from '../cluster/maintenance'
import { counted, listOf } from '../format'
import { says, unchanged } from './phrases'

const unusableInvitation = {
  mistyped: says(
    'Dieser Code ist unvollständig oder falsch.',
    'Vergleichen Sie ihn Gruppe für Gruppe mit der anderen Kasse.',
  ),
  own: says('Dieser Code wurde an dieser Kasse erstellt.', 'Geben Sie ihn am anderen Computer ein.'),
  silent: says(
    'Der Computer, der diesen Code erstellt hat, antwortet nicht.',
    'Prüfen Sie, ob das Programm dort läuft, beide im selben Netzwerk sind und keine Firewall die Verbindung sperrt.',
  ),
  over: says(
    'Dieser Code ist verbraucht oder abgelaufen.',
    'Erstellen Sie an der anderen Kasse unter Cluster → Kassen einen neuen.',
  ),
  revoked: says(
    'Der Zugang dieser Kasse wurde widerrufen.',
    'Bitten Sie einen Admin um einen neuen Code von der anderen Kasse, unter Cluster → Kassen.',
  ),
  stranger: says(
    'Es hat nicht der Computer geantwortet, der den Code erstellt hat. Er hat keine Daten erhalten.',
    'Erstellen Sie einen neuen Code. Passiert das wieder, hört vielleicht jemand dieses Netzwerk ab.',
  ),
}

const tasks: Partial<Record<string, { name: string }>> = {
  ...maintenanceText.tasks,
  restore: { name: 'Sicherung einspielen' },
}

export const clusterSentences: RefusalTexts<typeof clusterRefusals> = {
  RESCUE_FAILED: ({ detail }) => says(`Das hat nicht geklappt. ${unchanged}`, detail),
  NOT_OWN_CLUSTER: ({ runBy }) =>
    says(
      'Diese Kasse betreibt den Cluster nicht.',
      runBy === 'computers'
        ? `${unchanged} Die Computer des Hauses betreiben ihn gemeinsam: Ändern Sie sie unter Cluster → Zustand.`
        : `${unchanged} Tun Sie das an der Kasse, die ${runBy === 'inviting-till' ? 'diese eingeladen hat' : 'ihn betreibt, oder an den Computern seiner Knoten'}.`,
    ),
  NOT_BROUGHT_BACK: () =>
    says(
      'Das lässt sich zurzeit nicht zurückholen.',
      `${unchanged} Der Eintrag unter Cluster → Sicherungen nennt den Grund und den nächsten Schritt.`,
    ),
  CLUSTER_BUSY: ({ other }) =>
    other
      ? says(
          `${other.username} arbeitet an Kasse ${other.terminalId} am Cluster: ${tasks[other.task]?.name ?? 'eine andere Aufgabe'}.`,
          `${unchanged} Warten Sie das Ende ab.`,
        )
      : says(
          'Der Cluster ist mit einer anderen Aufgabe beschäftigt.',
          'Warten Sie das Ende ab: Cluster → Zustand zeigt den Fortschritt.',
        ),
  NODE_SILENT: ({ node }) =>
    says(
      `Der Verkauf könnte stoppen: ${node} antwortet nicht, und die anderen wären je eine Weile weg.`,
      `${unchanged} Versuchen Sie es wieder, wenn ${node} antwortet.`,
    ),
  NODE_EXISTS: ({ node, peerUrl }) =>
    says(
      `${node} gehört schon zum Cluster, unter ${peerUrl}.`,
      `${unchanged} Prüfen Sie die Adresse des neuen Computers; ersetzt er ${node}, entfernen Sie diesen zuerst.`,
    ),
  BAD_PATH: ({ path, problem, system }) =>
    says(
      {
        foreign: `„${path}“ ist ein Pfad für ein anderes Betriebssystem.`,
        relative: path ? `„${path}“ ist kein vollständiger Pfad.` : 'Der Pfad fehlt.',
        unusable: 'Dieser Pfad ist zu lang oder enthält ein unzulässiges Zeichen.',
      }[problem],
      `Geben Sie einen vollständigen Pfad auf diesem Computer ein, etwa ${exampleFolder[system]}.`,
    ),
  FOLDER_UNWRITABLE: ({ folder, missing }) =>
    says(
      missing
        ? `Der Ordner ${missing} existiert nicht.`
        : `Dieser Computer kann nicht in ${folder} schreiben.`,
      `${unchanged} Verbinden Sie das Laufwerk, oder ${missing ? 'prüfen Sie die Schreibweise' : 'nennen Sie einen anderen Ordner'}.`,
    ),
  ADDRESS_UNUSABLE: ({ address }) =>
    says(
      `Dieser Computer kann unter ${address} keine Verbindungen annehmen: Er hat die Adresse nicht, oder ein anderes Programm nutzt den Port.`,
      'Prüfen Sie sein Netzwerk, oder wählen Sie eine andere Adresse.',
    ),
  INVITATION_UNUSABLE: ({ reason }) => unusableInvitation[reason],
  QUORUM_AT_RISK: ({ answering, needed }) =>
    answering === 0 && needed === 1
      ? says(
          'Das würde den Verkauf stoppen: Der Cluster hat nur diesen einen Knoten.',
          `${unchanged} Fügen Sie zuerst zwei weitere Knoten hinzu.`,
        )
      : says(
          `Das würde den Verkauf stoppen: Nur ${counted(answering, 'Knoten antwortet', 'Knoten antworten')}, und ${needed} sind nötig.`,
          `${unchanged} Holen Sie zuerst die stummen Knoten zurück, oder fügen Sie neue hinzu.`,
        ),
  OLDER_TILLS: ({ terminalIds }) =>
    says(
      `An ${listOf(terminalIds)} läuft noch eine ältere Version.`,
      'Aktualisieren oder beenden Sie sie dort, und versuchen Sie es erneut.',
    ),
}

import type { Catalogue } from '../..'

export const start: Catalogue['messages']['start'] = {
  begun: 'Start läuft',
  backingUp: version => `Sicherung vor dem ersten Start von Version ${version}`,
  lookingForEtcd: 'Dieser Computer wird vorbereitet',
  startingNodes: 'Die Daten des Hauses werden geöffnet',
  reading: 'Das Angebot wird gelesen',
  full: 'Der Speicher des Hauses ist voll. Diese neue Kasse tritt bei, sobald ein Admin an einer anderen Kasse Platz geschaffen hat',
  waiting: 'Warten auf die Daten des Hauses',
  movingIn: (venue, share) => `${venue} wird eingerichtet: ${share}`,
  decideOrRestore: command =>
    `Starten Sie das Programm ohne --headless, um zu entscheiden, oder spielen Sie eine Sicherung ein: ${command} restore DATEI.`,
  noDisplay:
    'Dieser Computer hat keine Anzeige. Für ein eigenes Fenster starten Sie das Programm auf einem grafischen Desktop.',
  browserFailed:
    'Der Browser ließ sich nicht starten. Öffnen Sie die Adresse der Kasse in einem anderen Browser, oder nennen Sie einen in TICKETCD_BROWSER.',
  noBrowser:
    'Auf diesem Computer fehlt ein Browser. Installieren Sie Chromium, Chrome oder Edge, und starten Sie erneut.',
  opensInBrowser:
    'Das Programm kann auf diesem Computer kein eigenes Fenster öffnen und startet deshalb im Browser.',
  folderUnsupported: path =>
    `Das Dateisystem des Datenordners ${path} wird nicht unterstützt: Wählen Sie mit --data-dir einen anderen.`,
  folderDenied: (path, user) =>
    `Der Datenordner ${path} ist für ${user} nicht beschreibbar: Wählen Sie mit --data-dir einen anderen.`,
  fileInUse: path =>
    `Ein anderes Programm, etwa ein Virenscanner oder eine Datensicherung, hält ${path} geöffnet. Schließen Sie es oder warten Sie, und starten Sie dann erneut.`,
  folderReadOnly: path =>
    `Der Datenordner ${path} ist schreibgeschützt: Wählen Sie mit --data-dir einen anderen.`,
  notAFolder: path => `Der Datenordner ${path} ist kein Ordner: Wählen Sie mit --data-dir einen anderen.`,
  diskFull: path =>
    `Das Laufwerk mit dem Datenordner ${path} ist voll: Schaffen Sie Platz, und starten Sie erneut.`,
  folderUnusable: (path, why) => `Der Datenordner ${path} lässt sich nicht nutzen: ${why}.`,
  identityUnreadable: path =>
    `${path} ist unlesbar: Stellen Sie die Datei wieder her, oder entfernen Sie sie, um diesen Computer als neue Kasse anzumelden.`,
  noHome:
    'Dieser Benutzer hat keinen persönlichen Ordner: Setzen Sie HOME, oder nennen Sie Ordner in TICKETCD_DATA_DIR und TICKETCD_CACHE_DIR.',
  writtenByNewer: path =>
    `${path} stammt von einer neueren Version dieses Programms. Installieren Sie diese oder eine spätere. Löschen oder verschieben Sie nichts im Datenordner: Er ist nicht beschädigt.`,
  recovering: 'Die letzten Änderungen werden zurückgeholt',
  venueIsNewer:
    'Dieses Haus braucht eine neuere Version des Programms. Installieren Sie die Version der anderen Kassen. Lassen Sie den Datenordner, wie er ist.',
  runsTwice: (till, folder) =>
    `Kasse ${till} läuft schon aus ${folder}. Ein Datenordner darf nicht kopiert werden: Beenden Sie die andere Kasse, oder starten Sie diese mit leerem Datenordner.`,
  inTurn: (...sentences) => sentences.join(' '),
}

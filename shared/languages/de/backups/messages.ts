import type { Catalogue } from '../..'

export const backup: Catalogue['messages']['backup'] = {
  missing: path => `${path} existiert nicht.`,
  isFolder: path => `${path} ist ein Ordner.`,
  denied: path => `Auf ${path} darf dieses Programm nicht zugreifen.`,
  readOnly: path => `${path} ist schreibgeschützt.`,
  diskFull: path => `${path} passt nicht: Das Laufwerk ist voll.`,
  unusable: (path, code) => `${path} lässt sich nicht nutzen (${code}).`,
  closedEarly: 'Das Programm wurde vor dem Ende geschlossen.',
  noTool: (tool, version, path) =>
    `${tool} fehlt auf diesem Computer. Legen Sie das von etcd ${version} neben ${path} oder in den Suchpfad.`,
  venueIsRunning: computers =>
    `Dieses Haus läuft noch auf ${computers}, und ein zweiter Cluster könnte dieselben Plätze verkaufen. Zum gefahrlosen Ausprobieren gibt es „Diese Sicherung testen“.`,
  notRestored: why => `Die Sicherung lässt sich nicht einspielen: ${why}`,
  noRoom: (neededMb, folder, freeMb) =>
    `Das braucht ${neededMb} MB in ${folder}, doch nur ${freeMb} MB sind frei.`,
  connectionBroke: 'Die Verbindung zum Cluster brach vor dem Ende der Sicherung ab.',
  notABackup: path => `${path} ist keine Sicherung.`,
  empty: path => `${path} ist leer.`,
  damaged: path => `${path} ist beschädigt. Nutzen Sie eine andere Sicherung.`,
  needsRoot:
    'Der Cluster in dieser Sicherung hat Benutzer, und nur „root“ darf alles lesen. Melden Sie sich mit dem Passwort an, das root bei der Sicherung hatte.',
  noStick: path =>
    `${path} liegt auf der Festplatte dieses Computers. Stecken Sie den Stick ein, und geben Sie seinen Pfad an.`,
  holdsBackupFolder: folder =>
    `Auf diesem Laufwerk liegen die automatischen Sicherungen (${folder}), die nicht verschlüsselt sind. Lassen Sie es angeschlossen, und verwenden Sie zum Mitnehmen ein anderes USB-Laufwerk.`,
  holdsPlainBackups: folder =>
    `In ${folder} liegen unverschlüsselte Sicherungen (Dateien mit der Endung .db). Verschieben oder löschen Sie sie, oder verwenden Sie zum Mitnehmen ein anderes USB-Laufwerk.`,
  disconnected: path =>
    `Das Laufwerk unter ${path} wurde getrennt. Schließen Sie es an, und versuchen Sie es erneut.`,
  driveFailed: path =>
    `Das Laufwerk mit ${path} wurde getrennt oder ist defekt. Schließen Sie es erneut an, oder nehmen Sie ein anderes.`,
  wrongKey: () => 'Dieser Schlüssel öffnet die Sicherung nicht. Prüfen Sie seine dreißig Ziffern.',
  tooSlow: path => `${path} lässt sich nicht rechtzeitig lesen.`,
  noUsers: 'Diese Sicherung enthält keine Benutzer. Wählen Sie eine andere Sicherung.',
  testIsOpen: 'In einem anderen Fenster wird schon eine Sicherung getestet. Beenden Sie zuerst diesen Test.',
  allNodesDamaged:
    'Die Daten jedes Knotens auf diesem Computer sind beschädigt. Spielen Sie eine Sicherung ein.',
}

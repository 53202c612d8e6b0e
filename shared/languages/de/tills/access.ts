import { floorsWithUsers } from '../../../cluster/etcd-floor'
import type { Catalogue } from '../..'
import { connectionText } from './connection'

export const accessText: Catalogue['accessText'] = {
  title: 'Zugang',
  intro: 'Welchen Cluster diese Kasse nutzt und wie sie sich verbindet',
  steps: connectionText.steps,
  inUse: {
    title: 'In Gebrauch',
    own: 'Der eigene Cluster dieses Computers',
    shared: 'Die Computer des Hauses',
    as: username => `angemeldet als ${username}`,
    same: 'Er gilt auch nach einem Neustart.',
    next: addresses => `Nach einem Neustart: ${addresses}.`,
    nextOwn: 'Nach einem Neustart: der eigene Cluster dieses Computers.',
    keep: 'Immer nutzen',
    forget: 'Den eigenen nutzen',
    startAgain: 'Jetzt neu starten',
  },
  form: {
    title: 'Ein anderer Cluster',
    endpoints: 'Adressen der Knoten',
    endpointsHint: 'Durch Kommas getrennt, etwa https://10.0.0.1:2379',
    namespace: 'Schlüsselpräfix',
    username: 'Benutzer',
    password: 'Passwort',
    authority: 'Zertifizierungsstelle der Knoten',
    certificate: 'Zertifikat dieser Kasse',
    key: 'Sein privater Schlüssel',
    choose: 'Datei wählen',
    plain:
      'Dieser Computer hat keinen Schlüsselbund: Passwort und Schlüssel liegen unverschlüsselt in einer Datei, die nur Sie lesen können.',
    test: 'Verbindung testen',
    save: 'Nach Neustart nutzen',
    editTitle: 'Verbindung dieser Kasse ändern',
    editHint:
      'Leere Felder bleiben unverändert. Passwort und Schlüssel gehen nicht an jede neue Adresse: Scheitert die Anmeldung, geben Sie beides neu ein.',
    edit: 'Verbinden',
    saved: 'Gespeichert.',
    notSaved: 'Nicht gespeichert: Mit diesen Angaben könnte die Kasse nicht starten.',
    wrongEndpoints: 'Geben Sie jeden Knoten mit http:// oder https://, Name oder Adresse und Port ein.',
    wrongNamespace: 'Geben Sie das Präfix der Schlüssel dieses Hauses ein, etwa ticketcd/.',
    noPassword: 'Geben Sie das Passwort dieses Benutzers ein.',
    noUsername: 'Geben Sie den Benutzer zu diesem Passwort ein.',
  },
  result: {
    title: 'Verbindungstest',
    none: 'Der Test versucht Schritt für Schritt, jeden Knoten zu erreichen. Er ändert nichts.',
    well: version => (version === undefined ? 'Zugang gewährt' : `etcd ${version}`),
    stopped: 'gescheitert',
    allWell: 'Alle Schritte bestanden.',
    open: 'Unverschlüsselt: Andere im Netzwerk können Namen, Verkäufe und Passwörter mitlesen.',
    hidden: `Der Benutzer dieser Kasse erfährt die Version nicht. Fragen Sie den Betreiber des Clusters: Mit Benutzern braucht er etcd ${floorsWithUsers.join(', ')} oder neuer.`,
    readTooMuch: `Diese Version lässt Benutzer mehr lesen, als sie dürfen. Aktualisieren Sie auf ${floorsWithUsers.join(', ')} oder neuer.`,
    old: 'Diese Version hat bekannte Fehler. Nutzen Sie sie nur zum Vorführen.',
  },
  role: {
    title: 'Rechte für diese Kasse',
    intro:
      'Alles, was sie in einem Cluster mit Benutzern braucht. Führen Sie die Befehle mit etcdctl als root aus; Sie werden nach einem Passwort gefragt.',
    copy: 'Befehle kopieren',
    copied: 'Kopiert',
  },
}

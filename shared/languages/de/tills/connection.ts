import { floorsWithUsers } from '../../../cluster/etcd-floor'
import type { Catalogue } from '../..'

const asPem = (label: string) => `Nutzen Sie das PEM-Format, das mit -----BEGIN ${label}----- beginnt.`

const giveRights = 'Geben Sie ihrer Rolle dort Lese- und Schreibrecht.'

export const connectionText: Catalogue['connectionText'] = {
  steps: {
    name: 'Sein Name ist bekannt',
    route: 'Er ist erreichbar',
    encryption: 'Die Verschlüsselung passt zur Adresse',
    certificate: 'Sein Zertifikat ist vertrauenswürdig',
    'own-certificate': 'Er nimmt das Zertifikat dieser Kasse an',
    etcd: 'Es ist etcd, mit einem Leitknoten',
    'sign-in': 'Er lässt diese Kasse zu',
    rights: 'Diese Kasse darf lesen und schreiben',
    version: 'Seine Version genügt',
    cluster: 'Er gehört zum selben Cluster',
  },
  problems: {
    'name-unknown': {
      what: name => `Kein Computer heißt ${name}.`,
      next: 'Prüfen Sie die Schreibweise, oder geben Sie die IP-Adresse an.',
    },
    'name-unanswered': {
      what: name => `${name} ist nicht zu finden: Der Namensdienst antwortet nicht.`,
      next: 'Prüfen Sie das Netzwerk dieses Computers, oder geben Sie die IP-Adresse an.',
    },
    'port-closed': {
      what: port => `Der Computer ist da, doch an Port ${port} wartet kein Programm.`,
      next: 'Starten Sie dort etcd, oder prüfen Sie den Port.',
    },
    'waits-for-nobody': {
      what: () => 'Der Computer läuft, erwartet aber keine Kasse.',
      next: 'Starten Sie dort das Programm. Läuft es schon, hat ein Admin diese Kasse ausgesperrt, und sie braucht einen neuen Code.',
    },
    silent: {
      what: host => `${host} antwortet nicht.`,
      next: 'Prüfen Sie Strom, Kabel und die Firewalls auf dem Weg.',
    },
    'speaks-plain': {
      what: () => 'Die Adresse nennt https, doch der Knoten verschlüsselt nicht.',
      next: 'Schreiben Sie http://, oder geben Sie dem Knoten ein Zertifikat.',
    },
    'speaks-tls': {
      what: () => 'Die Adresse nennt http, doch der Knoten verschlüsselt.',
      next: 'Schreiben Sie https://.',
    },
    'authority-unreadable': {
      what: () => 'Die Angabe zur Zertifizierungsstelle ist kein Zertifikat.',
      next: asPem('CERTIFICATE'),
    },
    'certificate-over': {
      what: day => `Das Zertifikat des Knotens ist am ${day} abgelaufen.`,
      next: 'Geben Sie dem Knoten ein neues; er braucht keinen Neustart. Liegt der Tag in der Zukunft, stellen Sie die Uhr dieses Computers.',
    },
    'certificate-early': {
      what: day => `Das Zertifikat des Knotens gilt erst ab ${day}.`,
      next: 'Stellen Sie die Uhr dieses Computers oder die des Ausstellers.',
    },
    'authority-unknown': {
      what: issuer =>
        `Das Zertifikat des Knotens stammt von ${issuer}; dieser Stelle vertraut die Kasse nicht.`,
      next: 'Geben Sie das Zertifikat der ausstellenden Stelle an.',
    },
    'other-name': {
      what: names => `Das Zertifikat des Knotens gilt für ${names}, nicht für diese Adresse.`,
      next: 'Nutzen Sie eine davon, oder geben Sie dem Knoten ein Zertifikat mit dieser Adresse.',
    },
    'own-certificate-unreadable': {
      what: () => 'Die Angabe zum Zertifikat dieser Kasse ist kein Zertifikat.',
      next: asPem('CERTIFICATE'),
    },
    'own-key-unreadable': {
      what: () => 'Der Schlüssel zum Zertifikat dieser Kasse fehlt, ist ungültig oder hat eine Passphrase.',
      next: asPem('PRIVATE KEY'),
    },
    'own-key-of-another': {
      what: () => 'Der Schlüssel gehört zu einem anderen Zertifikat.',
      next: 'Geben Sie die beiden an, die zusammen erstellt wurden.',
    },
    'certificate-wanted': {
      what: () => 'Der Knoten verlangt ein Zertifikat dieser Kasse.',
      next: 'Geben Sie eines samt Schlüssel an, von einer Stelle, der der Knoten vertraut.',
    },
    'own-certificate-over': {
      what: day => `Das Zertifikat dieser Kasse ist am ${day} abgelaufen.`,
      next: 'Geben Sie der Kasse ein neues.',
    },
    'own-certificate-refused': {
      what: issuer => `Der Knoten lehnt das Zertifikat dieser Kasse ab, das von ${issuer} stammt.`,
      next: 'Geben Sie eines der Stelle an, der der Knoten vertraut, und prüfen Sie beide Uhren.',
    },
    'shut-out': {
      what: () => 'Ein Admin hat diese Kasse ausgesperrt.',
      next: 'Nur ein neuer Code lässt sie wieder zu: vom Computer mit den Knoten, unter Cluster → Kassen.',
    },
    'not-etcd': {
      what: () => 'Dort antwortet ein anderes Programm als etcd.',
      next: 'Prüfen Sie den Port: etcd nutzt in der Regel 2379.',
    },
    'no-leader': {
      what: () => 'Es ist etcd, doch der Cluster hat keinen Leitknoten.',
      next: 'Starten Sie die anderen Knoten: Mehr als die Hälfte muss laufen.',
    },
    'user-wanted': {
      what: () => 'Der Cluster verlangt eine Anmeldung.',
      next: 'Geben Sie Benutzer und Passwort für diese Kasse an.',
    },
    'user-refused': {
      what: user => `Der Cluster kennt ${user} nicht mit diesem Passwort.`,
      next: 'Prüfen Sie beides, oder setzen Sie das Passwort neu mit: etcdctl user passwd.',
    },
    'nobody-signs-in': {
      what: () => 'Ein Benutzer ist angegeben, doch dieser Cluster hat keine Anmeldung.',
      next: 'Lassen Sie den Benutzer leer, oder schalten Sie sie dort ein mit: etcdctl auth enable.',
    },
    'may-not-read': {
      what: prefix => `Diese Kasse darf nicht alles lesen, was mit ${prefix} beginnt.`,
      next: giveRights,
    },
    'may-not-write': {
      what: prefix => `Diese Kasse darf lesen, was mit ${prefix} beginnt, aber nicht schreiben.`,
      next: giveRights,
    },
    'too-old-for-users': {
      what: version => `etcd ${version} hat einen Fehler, durch den ein Benutzer fremde Rechte erhält.`,
      next: `Aktualisieren Sie auf ${floorsWithUsers.join(', ')} oder neuer, oder nutzen Sie es ohne Benutzer in einem eigenen Netzwerk.`,
    },
    'other-cluster': {
      what: () => 'Dieser Knoten gehört zu einem anderen Cluster als der erste.',
      next: 'Geben Sie nur die Adressen eines Clusters an.',
    },
    'own-cluster': {
      what: () => 'Das ist der Cluster dieses Computers, der mit dieser Kasse endet.',
      next: 'Geben Sie die Adressen eines anderen an.',
    },
  },
}

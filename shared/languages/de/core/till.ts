export const till = {
  Starting: 'Start läuft',
  'Looking for etcd': 'etcd wird gesucht',
  'Starting etcd on this computer': 'etcd startet auf diesem Computer',
  'Starting {} etcd nodes on this computer': '{} etcd-Knoten starten auf diesem Computer',
  'Reading what is on sale': 'Das Angebot wird gelesen',
  'Waiting for the cluster to answer': 'Warten auf den Cluster',
  'Backing up before the first start of version {}': 'Sicherung vor dem ersten Start von Version {}',
  'Moving into {}: {}': '{} wird eingerichtet: {}',
  'Downloading etcd {}.': 'etcd {} wird geladen.',
  'Downloading etcd {}: {} of {} MB.': 'etcd {} wird geladen: {} von {} MB.',
  'Unpacking etcd {}.': 'etcd {} wird entpackt.',
  "Reading Debian sid's list of packages.": 'Die Paketliste von Debian wird gelesen.',
  "Downloading the distribution's etcd package.": 'Das etcd-Paket der Distribution wird geladen.',
  'No usable etcd was found, and none could be downloaded.':
    'Es wurde kein brauchbares etcd gefunden, und es ließ sich keines laden.',
  'The data of {} needs etcd {} or newer.': 'Die Daten von {} brauchen etcd {} oder neuer.',
  'It is not damaged, and nothing was changed.': 'Sie sind nicht beschädigt, und nichts wurde geändert.',
  'Install such an etcd on the PATH, or name it in ETCD_BIN.':
    'Installieren Sie ein solches etcd im Suchpfad, oder nennen Sie es in ETCD_BIN.',
  '{}: etcd {} is older than the data.': '{}: etcd {} ist älter als die Daten.',
  '{}: etcd {} is too old for this application.': '{}: etcd {} ist zu alt für dieses Programm.',
  'etcd {} is too new for this application: it does not know {}.':
    'etcd {} ist zu neu für dieses Programm: Es kennt {} nicht.',
  'Update the application, or name another etcd in ETCD_BIN.':
    'Aktualisieren Sie das Programm, oder nennen Sie in ETCD_BIN ein anderes etcd.',
  'The application cannot open its own window on this computer, so it opens in a browser.':
    'Das Programm kann auf diesem Computer kein eigenes Fenster öffnen und startet deshalb im Browser.',
  'No browser was found on this computer. Install Chromium, Chrome or Edge, then start again.':
    'Auf diesem Computer fehlt ein Browser. Installieren Sie Chromium, Chrome oder Edge, und starten Sie erneut.',
  'The data folder {} cannot be written by {}: choose another one with --data-dir.':
    'Der Datenordner {} ist für {} nicht beschreibbar: Wählen Sie mit --data-dir einen anderen.',
  'The data folder {} is on a read-only disk: choose another one with --data-dir.':
    'Der Datenordner {} ist schreibgeschützt: Wählen Sie mit --data-dir einen anderen.',
  'The disk with the data folder {} is full: free some space, then start again.':
    'Das Laufwerk mit dem Datenordner {} ist voll: Schaffen Sie Platz, und starten Sie erneut.',
  '{} was written by a newer version of this application.':
    '{} stammt von einer neueren Version dieses Programms.',
  'Install that version or a later one.': 'Installieren Sie diese oder eine spätere.',
  'Do not delete or move anything in the data folder: it is not damaged.':
    'Löschen oder verschieben Sie nichts im Datenordner: Er ist nicht beschädigt.',
  'This house needs a newer version of the application.':
    'Dieses Haus braucht eine neuere Version des Programms.',
  'Install the version that its other tills have.': 'Installieren Sie die Version der anderen Kassen.',
  'Keep the data folder as it is.': 'Lassen Sie den Datenordner, wie er ist.',
  'Terminal {} is already running from {}.': 'Kasse {} läuft schon aus {}.',
  'A data folder must not be copied: close the other one, or start this one with an empty data folder.':
    'Ein Datenordner darf nicht kopiert werden: Beenden Sie die andere Kasse, oder starten Sie diese mit leerem Datenordner.',
  'The embedded cluster does not start.': 'Der eingebaute Cluster startet nicht.',
  'Too few of its nodes answered within {} s.': 'Zu wenige Knoten antworteten binnen {} s.',
  'The data of all nodes on this computer is gone.': 'Die Daten aller Knoten auf diesem Computer sind weg.',
  'Only with {} of {} nodes intact it is certain that no sale is missing: {}.':
    'Nur mit {} von {} intakten Knoten ist sicher, dass kein Verkauf fehlt.',
  "Port {}, which belongs to this data folder's cluster, is used by {}.":
    'Port {}, der zum Cluster dieses Datenordners gehört, ist belegt von {}.',
  'Close that program, then start again.': 'Beenden Sie das Programm, und starten Sie erneut.',
  'The application was closed before it was finished.': 'Das Programm wurde vor dem Ende geschlossen.',
  '{} does not exist.': '{} existiert nicht.',
  '{} is a folder.': '{} ist ein Ordner.',
  '{} cannot be accessed by this application.': 'Auf {} darf dieses Programm nicht zugreifen.',
  '{} is on a read-only disk.': '{} ist schreibgeschützt.',
  '{} does not fit: the disk is full.': '{} passt nicht: Das Laufwerk ist voll.',
  '{} is not a cluster backup.': '{} ist keine Sicherung.',
  '{} is empty.': '{} ist leer.',
  '{} is damaged. Use another backup.': '{} ist beschädigt. Nutzen Sie eine andere Sicherung.',
  '{} cannot be read in time.': '{} lässt sich nicht rechtzeitig lesen.',
  '{} does not answer.': '{} antwortet nicht.',
  '{} is not running.': '{} läuft nicht.',
  'The cluster does not answer.': 'Der Cluster antwortet nicht.',
  'This needs {} MB in {}, but only {} MB are free.': 'Das braucht {} MB in {}, doch nur {} MB sind frei.',
  'The backup cannot be restored: {}': 'Die Sicherung lässt sich nicht einspielen: {}',
  'The connection to the cluster broke before the backup was complete.':
    'Die Verbindung zum Cluster brach vor dem Ende der Sicherung ab.',
  '{}, which comes with etcd, is not on this computer. Put the one from etcd {} next to {}, or on the PATH.':
    '{} fehlt auf diesem Computer. Legen Sie das von etcd {} neben {} oder in den Suchpfad.',
  'The cluster in this backup has users, and only its user “root” may read all of it.':
    'Der Cluster in dieser Sicherung hat Benutzer, und nur „root“ darf alles lesen.',
  'Sign in with the name and password that root had when the backup was taken.':
    'Melden Sie sich mit dem Passwort an, das root bei der Sicherung hatte.',
  'The data of every node on this computer is damaged. Restore a backup instead.':
    'Die Daten jedes Knotens auf diesem Computer sind beschädigt. Spielen Sie eine Sicherung ein.',
  'The cluster is full. Make room first.': 'Der Cluster ist voll. Schaffen Sie zuerst Platz.',
  'The data of a node is damaged. Replace that node first.':
    'Die Daten eines Knotens sind beschädigt. Ersetzen Sie ihn zuerst.',
  'The data of {} is damaged. Replace that node: the alarm goes with it.':
    'Die Daten von {} sind beschädigt. Ersetzen Sie den Knoten: Der Alarm endet mit ihm.',
  'The cluster does not let this till’s user do that. Ask whoever runs the cluster.':
    'Der Benutzer dieser Kasse darf das nicht. Fragen Sie den Betreiber des Clusters.',
  'The cluster refused: {}.': 'Der Cluster hat abgelehnt: {}.',
  'Too few nodes answered in time. Check under Health that all of them answer, then try again.':
    'Zu wenige Knoten antworteten rechtzeitig. Prüfen Sie unter Zustand, ob alle antworten, und versuchen Sie es erneut.',
  'It was called off.': 'Es wurde abgebrochen.',
  'It took longer than {} seconds and was stopped.': 'Sie dauerte über {} Sekunden und wurde abgebrochen.',
  'Type a single SELECT. Nothing can be changed here.':
    'Geben Sie ein einzelnes SELECT ein. Hier lässt sich nichts ändern.',
  'The event was cancelled': 'Die Veranstaltung wurde abgesagt',
  '{} was made smaller': '{} wurde verkleinert',
  'kept for {}, a sale that is missing': 'belegt für den fehlenden Verkauf {}',
  'no kind of key has this name': 'keine Schlüsselart heißt so',
  'v: missing or not a number': 'v: fehlt oder ist keine Zahl',
}

/** The menus and dialogs of the desktop application. */
export const desktop = {
  File: 'Datei',
  'New window': 'Neues Fenster',
  'Close window': 'Fenster schließen',
  Quit: 'Beenden',
  Edit: 'Bearbeiten',
  View: 'Ansicht',
  'Actual size': 'Originalgröße',
  Larger: 'Größer',
  Smaller: 'Kleiner',
  'Full screen': 'Vollbild',
  Help: 'Hilfe',
  'Open data folder': 'Datenordner öffnen',
  About: 'Über',
  Undo: 'Rückgängig',
  Redo: 'Wiederholen',
  'The PDF could not be created': 'Das PDF ließ sich nicht erstellen',
  'Choose Export, then “Print…”, and select a printer that saves to a file.':
    'Wählen Sie Export, dann „Drucken…“, und einen Drucker, der in eine Datei speichert.',
  Cut: 'Ausschneiden',
  Copy: 'Kopieren',
  Paste: 'Einfügen',
  'Select all': 'Alles auswählen',
  Cancel: 'Abbrechen',
  '{} was not saved.': '{} wurde nicht gespeichert.',
  '{} exists already.': '{} gibt es schon.',
  'If you replace it, its content is lost.': 'Wenn Sie die Datei ersetzen, geht ihr Inhalt verloren.',
  Replace: 'Ersetzen',
  '{} was not opened.': '{} wurde nicht geöffnet.',
  'The box office saves only its own tables, pictures and documents.':
    'Die Kasse speichert nur ihre eigenen Tabellen, Bilder und Dokumente.',
  'Nothing can be written to {}.': 'In {} lässt sich nichts schreiben.',
  'There is no space left in {}.': 'In {} ist kein Platz mehr.',
  'Another program has the file open.': 'Ein anderes Programm hat die Datei geöffnet.',
  'Choose another place…': 'Anderen Ort wählen…',
  'This computer has no program that opens PDF files.':
    'Auf diesem Computer gibt es kein Programm, das PDF-Dateien öffnet.',
  'Save it…': 'Speichern…',
  'The page was not printed.': 'Die Seite wurde nicht gedruckt.',
  'The printer did not take it.': 'Der Drucker hat sie nicht angenommen.',
  'No printer is set up on this computer.': 'Auf diesem Computer ist kein Drucker eingerichtet.',
  'Save as PDF…': 'Als PDF speichern…',
  'This computer has no program that shows folders.':
    'Auf diesem Computer gibt es kein Programm, das Ordner zeigt.',
  'The box office opens no other addresses. Use a browser for this one.':
    'Die Kasse öffnet keine anderen Adressen. Verwenden Sie dafür einen Browser.',
  'The hall plan is not saved yet.': 'Der Saalplan ist noch nicht gespeichert.',
  'This computer keeps your changes. They are saved when you open the plan here again.':
    'Dieser Computer behält Ihre Änderungen. Sie werden gespeichert, wenn Sie den Plan hier wieder öffnen.',
  'Leave the plan': 'Plan verlassen',
  'Closing this window stops every till.': 'Wenn Sie dieses Fenster schließen, stoppt jede Kasse.',
  'Other tills are selling through this computer.': 'Andere Kassen verkaufen über diesen Computer.',
  'Stop every till': 'Alle Kassen stoppen',
  'A window could not be drawn, and was closed.':
    'Ein Fenster ließ sich nicht anzeigen und wurde geschlossen.',
  'If it was taking a payment, look under Orders whether the sale was made.':
    'Falls dort gerade bezahlt wurde, sehen Sie unter Aufträge nach, ob der Verkauf zustande kam.',
}

# What the Windows installer does besides copying files. electron-builder calls the macros whose names begin with "custom".
# It treats an unused function or variable as an error, so everything here is a macro.

!include FileFunc.nsh
!include LogicLib.nsh
!include WordFunc.nsh

!define OWN_PROGRAM "$INSTDIR\${APP_EXECUTABLE_FILENAME}"
!define FIREWALL '"$SYSDIR\netsh.exe" advfirewall firewall'
!define TASKS '"$SYSDIR\schtasks.exe"'
!define TASK_FILE "$INSTDIR\start-at-boot.xml"
!define COMMANDS_SHORTCUT "$SMPROGRAMS\${PRODUCT_NAME} commands.lnk"

# Sets $0 to the message in the installer's language.
!macro chooseText english german
  ${If} $LANGUAGE == 1031
    StrCpy $0 "${german}"
  ${Else}
    StrCpy $0 "${english}"
  ${EndIf}
!macroend

!macro warn english german
  !insertmacro chooseText "${english}" "${german}"
  MessageBox MB_OK|MB_ICONEXCLAMATION $0 /SD IDOK
!macroend

# Runs a tool without a console, and sets $0 to its exit status.
!macro runTool commandLine
  nsExec::Exec `${commandLine}`
  Pop $0
!macroend

!macro startNodes
  !insertmacro runTool `${TASKS} /Run /TN "${PRODUCT_NAME}"`
!macroend

# Waits until nothing runs the installed program. A node that no till uses shuts down cleanly when it sees the ".stop"
# file. An open till is never closed, because it may be in the middle of a sale.
!macro stopNodes
  StrCpy $2 0
  ${Do}
    System::Call 'kernel32::CreateFileW(w "${OWN_PROGRAM}", i 0x40000000, i 7, p 0, i 3, i 0, p 0) p .r0 ?e'
    Pop $1
    ${If} $0 <> -1
      System::Call 'kernel32::CloseHandle(p r0)'
      ${Break}
    ${ElseIf} $1 <> 32 # ERROR_SHARING_VIOLATION
      ${Break}
    ${EndIf}
    FileOpen $0 "${OWN_PROGRAM}.stop" w
    FileWrite $0 "stop"
    FileClose $0
    Sleep 500
    IntOp $2 $2 + 1
    ${If} $2 = 30
      StrCpy $2 0
      !insertmacro chooseText \
        "${PRODUCT_NAME} is still running. Close it for every user of this computer, then try again." \
        "${PRODUCT_NAME} läuft noch. Beenden Sie es für alle Benutzer dieses Computers und versuchen Sie es erneut."
      ${If} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION $0 /SD IDCANCEL IDCANCEL`
        Delete "${OWN_PROGRAM}.stop"
        !insertmacro startNodes
        SetErrorLevel 2
        Quit
      ${EndIf}
    ${EndIf}
  ${Loop}
  Delete "${OWN_PROGRAM}.stop"
!macroend

# An existing rule keeps whatever an administrator has changed in it. Windows calls a new network public, so a new rule
# holds in every kind of network.
!macro allowThroughFirewall
  !insertmacro runTool `${FIREWALL} set rule name="${PRODUCT_NAME}" dir=in new program="${OWN_PROGRAM}"`
  ${If} $0 != 0
    !insertmacro runTool `${FIREWALL} add rule name="${PRODUCT_NAME}" dir=in action=allow profile=any program="${OWN_PROGRAM}"`
  ${EndIf}
  ${If} $0 != 0
    !insertmacro warn \
      "The firewall rule could not be added. Other tills cannot reach this computer until you allow ${OWN_PROGRAM}." \
      "Die Firewall-Regel konnte nicht angelegt werden. Andere Kassen erreichen diesen Computer erst, wenn Sie ${OWN_PROGRAM} zulassen."
  ${EndIf}
!macroend

# Writes a task that runs this user's entries in the Startup folder at boot. Only a computer that holds data has such an
# entry (electron/cluster/node-agent/at-boot.ts). The task runs as that user, and needs no password.
!macro writeBootTask
  ExpandEnvStrings $1 "%USERDOMAIN%\%USERNAME%"
  SetShellVarContext current
  StrCpy $2 $SMSTARTUP
  SetShellVarContext all
  ${WordReplace} $1 "&" "&amp;" "+" $1
  ${WordReplace} $2 "&" "&amp;" "+" $2
  FileOpen $0 "${TASK_FILE}" w
  FileWriteUTF16LE /BOM $0 '<?xml version="1.0" encoding="UTF-16"?>'
  FileWriteUTF16LE $0 '<Task version="1.2" xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task">'
  FileWriteUTF16LE $0 '<Triggers><BootTrigger><Enabled>true</Enabled></BootTrigger></Triggers>'
  FileWriteUTF16LE $0 '<Principals><Principal id="User"><UserId>$1</UserId><LogonType>S4U</LogonType></Principal></Principals>'
  # By default a task has a low priority, is ended after three days, and runs only on mains power.
  FileWriteUTF16LE $0 '<Settings><DisallowStartIfOnBatteries>false</DisallowStartIfOnBatteries>'
  FileWriteUTF16LE $0 '<StopIfGoingOnBatteries>false</StopIfGoingOnBatteries>'
  FileWriteUTF16LE $0 '<ExecutionTimeLimit>PT0S</ExecutionTimeLimit><Priority>4</Priority></Settings>'
  FileWriteUTF16LE $0 '<Actions Context="User"><Exec><Command>$SYSDIR\cmd.exe</Command>'
  FileWriteUTF16LE $0 '<Arguments>/d /c for %f in (ticketcd-keeper-*.cmd) do cmd /d /c .\%f</Arguments>'
  FileWriteUTF16LE $0 '<WorkingDirectory>$2</WorkingDirectory></Exec></Actions></Task>'
  FileClose $0
!macroend

# Windows lets an account add such a task only for itself. If another administrator has approved the installation, the
# task would be for the wrong user, so an existing one stays as it is.
!macro startAtBoot
  System::Call 'wtsapi32::WTSQuerySessionInformationW(p 0, i -1, i 5, *p .r0, *i) i .r1' # WTSUserName
  StrCpy $2 ""
  ${If} $1 <> 0
    System::Call 'kernel32::lstrcpynW(w .r2, p r0, i ${NSIS_MAX_STRLEN})'
    System::Call 'wtsapi32::WTSFreeMemory(p r0)'
  ${EndIf}
  ReadEnvStr $1 USERNAME
  ${If} $1 == $2
    !insertmacro writeBootTask
    !insertmacro runTool `${TASKS} /Create /F /TN "${PRODUCT_NAME}" /XML "${TASK_FILE}"`
  ${Else}
    !insertmacro runTool `${TASKS} /Query /TN "${PRODUCT_NAME}"`
  ${EndIf}
  ${If} $0 != 0
    !insertmacro warn \
      "Automatic startup could not be set up. If this computer stores data, its node will only start when you sign in. To fix this, give your own account administrator rights and run the installer again." \
      "Der Start beim Hochfahren konnte nicht eingerichtet werden. Wenn dieser Computer Daten speichert, startet sein Knoten erst bei Ihrer Anmeldung. Um das zu ändern, führen Sie die Installation erneut aus, während Ihr eigenes Konto Administratorrechte hat."
  ${EndIf}
!macroend

# This replaces electron-builder's check, which kills the application. The uninstaller would run it before it has an
# administrator's rights, so it stops the nodes later.
!macro customCheckAppRunning
  !ifndef BUILD_UNINSTALLER
    !insertmacro stopNodes
  !endif
!macroend

!macro customInstall
  !insertmacro allowThroughFirewall
  !insertmacro startAtBoot
  !insertmacro startNodes
  # The shortcut opens its console in this folder.
  SetOutPath $INSTDIR
  CreateShortCut "${COMMANDS_SHORTCUT}" "$SYSDIR\cmd.exe" "/k ticketcd-box-office --help"
!macroend

# With this flag, electron-builder's uninstaller would delete the venue's sales.
!macro customUnInit
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "--delete-app-data" $1
  ${IfNot} ${Errors}
    !insertmacro warn \
      "Uninstalling never deletes data. Run this again without --delete-app-data." \
      "Die Deinstallation löscht nie Daten. Starten Sie sie erneut ohne --delete-app-data."
    SetErrorLevel 2
    Quit
  ${EndIf}
!macroend

# An update runs the old version's uninstaller first.
!macro customUnInstall
  !insertmacro stopNodes
  ${IfNot} ${isUpdated}
    !insertmacro runTool `${TASKS} /Delete /F /TN "${PRODUCT_NAME}"`
    !insertmacro runTool `${FIREWALL} delete rule name=all program="${OWN_PROGRAM}"`
    Delete "${COMMANDS_SHORTCUT}"
  ${EndIf}
!macroend

# Stands in for electron-builder's installer, whose plug-ins Debian lacks. It installs the folder SOURCE, and calls the
# macros of the file LOGIC in the same order.
Target amd64-unicode
SetCompress off
SilentInstall silent
SilentUnInstall silent
RequestExecutionLevel admin
OutFile "${OUTPUT}"
InstallDir "$PROGRAMFILES64\TickETCD Box Office"

!define PRODUCT_NAME "TickETCD Box Office"
!define APP_EXECUTABLE_FILENAME "runtime\node.exe"
!define isUpdated `$updated == yes`
Var updated
!include "${LOGIC}"

Section
  SetShellVarContext all
  !insertmacro customCheckAppRunning
  ${If} ${FileExists} "$INSTDIR\uninstall.exe"
    ExecWait '"$INSTDIR\uninstall.exe" /S --updated _?=$INSTDIR'
  ${EndIf}
  SetOutPath $INSTDIR
  CopyFiles /SILENT "${SOURCE}\*" $INSTDIR
  WriteUninstaller "$INSTDIR\uninstall.exe"
  !insertmacro customInstall
SectionEnd

Function un.onInit
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "--updated" $1
  ${IfNot} ${Errors}
    StrCpy $updated yes
  ${EndIf}
  !insertmacro customUnInit
FunctionEnd

Section Uninstall
  SetShellVarContext all
  !insertmacro customUnInstall
  SetOutPath $TEMP
  RMDir /r $INSTDIR
SectionEnd

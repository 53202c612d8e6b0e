# Wine's netsh does nothing and always succeeds. This one notes its arguments and, like Windows', fails to change a rule
# that was never added.
Target amd64-unicode
SilentInstall silent
RequestExecutionLevel user
OutFile "${OUTPUT}"
!include FileFunc.nsh
!include LogicLib.nsh

Section
  ${GetParameters} $0
  FileOpen $1 "C:\netsh.log" a
  FileSeek $1 0 END
  FileWrite $1 "$0$\n"
  FileClose $1
  StrCpy $0 $0 24
  ${If} $0 == "advfirewall firewall add"
    CreateDirectory "C:\netsh-rule"
  ${ElseIf} $0 == "advfirewall firewall set"
  ${AndIfNot} ${FileExists} "C:\netsh-rule"
    SetErrorLevel 1
  ${EndIf}
SectionEnd

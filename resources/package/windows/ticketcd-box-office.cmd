@echo off
rem Starts TickETCD Box Office, or one of its commands, in this console.
setlocal
set TICKETCD_COMMAND="%~f0"
"%~dp0runtime\node.exe" "%~dp0out\main\command.js" %*

@echo off
rem Starts the kubectl plugin with the Java runtime beside it. How to use it: docs/kubectl-plugin.md
setlocal
set "SHARDWRIGHT_COMMAND=kubectl shardwright"
rem Without allowAmbiguousCommands=false, kubectl would not get the quotation marks in an argument.
"%~dp0runtime\bin\java.exe" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.lang.Process.allowAmbiguousCommands=false -cp "%~dp0shardwright.jar" dev.shardwright.cli.command.PluginMain %*
exit /b %ERRORLEVEL%

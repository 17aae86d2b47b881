namespace Jarvis.Integrations.Hosts;

/// <summary>A shell on a node, or in a container through its node.</summary>
internal sealed class ShellConnection(RemoteShell shell, string node) : ITerminalConnection
{
    public bool SupportsBackpressure => true;

    public int Read(byte[] buffer) => shell.Read(buffer);

    public void Write(byte[] bytes) => shell.Write(bytes);

    public void Resize(int columns, int rows) => shell.Resize(columns, rows);

    public void CloseIfDisconnected() => shell.CloseIfDisconnected();

    public TerminalEvent GetEndEvent() =>
        shell.ExitStatus is { ExitCode: null, Signal: null }
            ? new TerminalEvent.Disconnected(
                "SSH_LOST",
                $"Lost the connection to {node}. The program's exit status is unknown."
            )
            : new TerminalEvent.Exited(shell.ExitStatus.ExitCode);

    public void Dispose() => shell.Dispose();
}

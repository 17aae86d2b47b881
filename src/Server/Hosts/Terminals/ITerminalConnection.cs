namespace Jarvis.Server.Hosts.Terminals;

/// <summary>The remote end of a terminal. All calls block the calling thread.</summary>
internal interface ITerminalConnection : IDisposable
{
    /// <summary>
    /// Whether the remote program pauses while its output is not read. If not, old output is overwritten.
    /// </summary>
    bool SupportsBackpressure { get; }

    /// <summary>Blocks until output is available. Returns 0 when the connection has ended.</summary>
    int Read(byte[] buffer);

    void Write(byte[] bytes);

    void Resize(int columns, int rows);

    /// <summary>Unblocks the reader if the connection was lost silently.</summary>
    void CloseIfDisconnected();

    /// <summary>Returns how the connection ended, once <see cref="Read"/> has returned 0.</summary>
    TerminalEvent GetEndEvent();
}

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

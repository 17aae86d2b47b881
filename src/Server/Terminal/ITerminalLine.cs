using Jarvis.Server.Ssh;

namespace Jarvis.Server.Terminal;

/// <summary>What a terminal is connected with. All of it waits on the thread that calls.</summary>
internal interface ITerminalLine : IDisposable
{
    /// <summary>Whether the program at the other end waits while nobody reads. Where it does not, what is old makes room.</summary>
    bool CanWait { get; }

    /// <summary>Waits for what is said next; 0 when it is over.</summary>
    int Read(byte[] buffer);

    void Write(byte[] bytes);

    void Resize(int columns, int rows);

    /// <summary>Lets whoever reads go when the connection has gone without a word.</summary>
    void EndIfLost();

    /// <summary>How it ended, once <see cref="Read"/> has given nothing.</summary>
    TerminalNews End();
}

/// <summary>A shell on a node, or in a container through its node.</summary>
internal sealed class ShellLine(RemoteShell shell, string node) : ITerminalLine
{
    public bool CanWait => true;

    public int Read(byte[] buffer) => shell.Read(buffer);

    public void Write(byte[] bytes) => shell.Write(bytes);

    public void Resize(int columns, int rows) => shell.Resize(columns, rows);

    public void EndIfLost() => shell.EndIfLost();

    public TerminalNews End() =>
        shell.End is { ExitCode: null, Signal: null }
            ? new TerminalNews.Cut(
                "SSH_LOST",
                $"The connection to {node} broke; how the program ended there is not known."
            )
            : new TerminalNews.Exited(shell.End.ExitCode);

    public void Dispose() => shell.Dispose();
}

namespace Jarvis.Integrations.Hosts;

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

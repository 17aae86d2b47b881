using Jarvis.Proxmox;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// A guest's console. Everyone who opens it shares the same console, which keeps running when nobody is connected.
/// </summary>
internal sealed class ConsoleConnection(ProxmoxTerminal terminal, Func<Task<TerminalEvent>> describeClose)
    : ITerminalConnection
{
    private ProxmoxException? _error;

    // Proxmox buffers unread output in memory without a limit.
    public bool SupportsBackpressure => false;

    public int Read(byte[] buffer)
    {
        try
        {
            return terminal.ReadAsync(buffer, CancellationToken.None).AsTask().GetAwaiter().GetResult();
        }
        catch (ProxmoxException e)
        {
            _error = e;
            return 0;
        }
    }

    public void Write(byte[] bytes) => terminal.TypeAsync(bytes, CancellationToken.None).GetAwaiter().GetResult();

    public void Resize(int columns, int rows) =>
        terminal.ResizeAsync(columns, rows, CancellationToken.None).GetAwaiter().GetResult();

    public void CloseIfDisconnected()
    {
        // The WebSocket detects a lost connection itself.
    }

    public TerminalEvent GetEndEvent() =>
        _error is { } error
            ? new TerminalEvent.Disconnected("CONSOLE_LOST", $"Lost the connection to Proxmox: {error.Message}")
            : describeClose().GetAwaiter().GetResult();

    public void Dispose() => terminal.Dispose();
}

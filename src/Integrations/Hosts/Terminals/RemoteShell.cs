using Jarvis.Platform.Core;
using Renci.SshNet;
using Renci.SshNet.Common;
using Renci.SshNet.Messages.Connection;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// How a terminal's program exited. Both values are null if the connection was lost or closed by this server.
/// </summary>
internal sealed record ShellExitStatus(int? ExitCode, string? Signal);

/// <summary>
/// A login shell in a terminal on a host. Each has its own connection, so that flooding one does not affect the others.
/// All calls block the calling thread.
/// </summary>
internal sealed class RemoteShell : IDisposable
{
    public const string TerminalType = "xterm-256color";
    private const int MaxUnreadBytes = 64 * 1024;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(15);
    private readonly object _flowControl = new();
    private readonly SshClient _client;
    private readonly ShellStream _stream;
    private readonly ExitRequest _code = new("exit-status");
    private readonly ExitRequest _signal = new("exit-signal");
    private volatile bool _closed;

    private RemoteShell(SshClient client, int columns, int rows)
    {
        _client = client;
        client.ConnectionInfo.ChannelRequests[_code.RequestName] = _code;
        client.ConnectionInfo.ChannelRequests[_signal.RequestName] = _signal;
        _stream = WindowLimitedShellStream.Open(client, TerminalType, columns, rows, MaxUnreadBytes);
        _stream.DataReceived += ApplyBackpressure;
        _stream.ErrorOccurred += (_, _) =>
            _ = SshClientFactory.RunOnDedicatedThread(() =>
            {
                Release();
                return true;
            });
    }

    /// <summary>The exit status, available once <see cref="Read"/> has returned 0.</summary>
    public ShellExitStatus ExitStatus => new(_code.ExitCode, _signal.Signal);

    /// <param name="clients">Creates the connection.</param>
    /// <param name="host">The host.</param>
    /// <param name="program">The program that replaces the login shell; null to keep the shell.</param>
    /// <param name="columns">The initial width.</param>
    /// <param name="rows">The initial height.</param>
    /// <exception cref="SshFailedException">The connection failed, or the host refused a terminal.</exception>
    public static async Task<RemoteShell> OpenAsync(
        SshClientFactory clients,
        SshHost host,
        RemoteCommand? program,
        int columns,
        int rows
    )
    {
        using var work = ExternalWork.Begin();
        var client = (SshClient)await clients.ConnectAsync(host, SshPurpose.Terminal);
        return await SshClientFactory.RunOnDedicatedThread(() => Start(client, host, program, columns, rows));
    }

    /// <summary>Blocks until output is available. Returns 0 when the shell has ended.</summary>
    public int Read(Span<byte> buffer)
    {
        var read = _stream.Read(buffer);
        lock (_flowControl)
        {
            Monitor.Pulse(_flowControl);
        }

        return read;
    }

    /// <summary>Sends input. Blocks while the host accepts no more.</summary>
    public void Write(byte[] bytes) =>
        IgnoreDisconnect(() =>
        {
            _stream.Write(bytes, 0, bytes.Length);
            _stream.Flush();
        });

    public void Resize(int columns, int rows) =>
        IgnoreDisconnect(() => _stream.ChangeWindowSize((uint)columns, (uint)rows, 0, 0));

    /// <summary>
    /// Unblocks the reader if the connection is lost, because the stream would otherwise wait forever.
    /// </summary>
    public void CloseIfDisconnected() =>
        IgnoreDisconnect(() =>
        {
            if (!_closed && !_client.IsConnected)
            {
                Release();
            }
        });

    public void Dispose()
    {
        Release();
        _client.Dispose();
    }

    private void Release()
    {
        _closed = true;
        lock (_flowControl)
        {
            Monitor.PulseAll(_flowControl);
        }

        _stream.Dispose();
    }

    private static RemoteShell Start(SshClient client, SshHost host, RemoteCommand? program, int columns, int rows)
    {
        RemoteShell? shell = null;
        try
        {
            shell = new(client, columns, rows);
            if (program is not null)
            {
                shell.ExecProgram(host, program);
            }

            return shell;
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e))
        {
            shell?.Dispose();
            client.Dispose();
            throw new SshFailedException(
                SshErrorKind.Refused,
                $"Cannot open a terminal for {host.User} on {host.Node}: {e.Message}"
            );
        }
        catch (SshFailedException)
        {
            shell?.Dispose();
            throw;
        }
    }

    /// <summary>
    /// An SSH.NET terminal always starts a login shell, so the command is typed into it. The echo is hidden from the
    /// user.
    /// </summary>
    private void ExecProgram(SshHost host, RemoteCommand program)
    {
        Write(System.Text.Encoding.UTF8.GetBytes(program.ToTerminalInput(host)));
        using var timeout = new CancellationTokenSource(StartTimeout, TimeProvider.System);
        using var registration = timeout.Token.Register(_stream.Dispose);
        var output = new HeadTailBuffer(2_000);
        var nextByte = new byte[1];
        while (Read(nextByte) == 1)
        {
            if (nextByte[0] == 1)
            {
                return;
            }

            output.Add(nextByte);
        }

        throw new SshFailedException(
            SshErrorKind.Refused,
            $"The shell of {host.User} on {host.Node} did not start the requested program. Output: {output}"
        );
    }

    /// <summary>
    /// Runs on the connection's reader thread. SSH.NET reopens the receive window as soon as data arrives, whether or
    /// not it was read, so blocking this thread is the only way to throttle the host.
    /// </summary>
    private void ApplyBackpressure(object? sender, ShellDataEventArgs e)
    {
        lock (_flowControl)
        {
            while (!_closed && _stream.Length > MaxUnreadBytes)
            {
                Monitor.Wait(_flowControl);
            }
        }
    }

    private static void IgnoreDisconnect(Action action)
    {
        try
        {
            action();
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e))
        {
            // The connection is closed, which the reader will detect.
        }
    }

    /// <summary>
    /// Captures the exit-status or exit-signal request, which SSH.NET's shell stream does not expose.
    /// </summary>
    private sealed class ExitRequest(string name) : RequestInfo
    {
        public override string RequestName => name;

        public int? ExitCode { get; private set; }

        public string? Signal { get; private set; }

        protected override void LoadData()
        {
            base.LoadData();
            if (name == "exit-status")
            {
                ExitCode = (int)ReadUInt32();
            }
            else
            {
                Signal = ReadString(System.Text.Encoding.ASCII);
            }
        }
    }
}

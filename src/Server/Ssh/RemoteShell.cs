using Renci.SshNet;
using Renci.SshNet.Common;
using Renci.SshNet.Messages.Connection;

namespace Jarvis.Server.Ssh;

/// <summary>How what ran in a terminal ended; neither a code nor a signal when the connection broke, or it was closed from here.</summary>
internal sealed record ShellEnd(int? ExitCode, string? Signal);

/// <summary>A login shell on a host, in a terminal and over a connection of its own: what floods one is nothing to the others.
/// All of it waits on the thread that calls.</summary>
internal sealed class RemoteShell : IDisposable
{
    public const string Kind = "xterm-256color";
    private const int MostUnread = 64 * 1024;
    private static readonly TimeSpan LongestToBegin = TimeSpan.FromSeconds(15);
    private readonly object _room = new();
    private readonly SshClient _client;
    private readonly ShellStream _stream;
    private readonly Told _code = new("exit-status");
    private readonly Told _signal = new("exit-signal");
    private volatile bool _over;

    private RemoteShell(SshClient client, int columns, int rows)
    {
        _client = client;
        client.ConnectionInfo.ChannelRequests[_code.RequestName] = _code;
        client.ConnectionInfo.ChannelRequests[_signal.RequestName] = _signal;
        _stream = NarrowTerminal.Open(client, Kind, columns, rows, MostUnread);
        _stream.DataReceived += HoldBack;
        _stream.ErrorOccurred += (_, _) =>
            _ = SshClients.Apart(() =>
            {
                Release();
                return true;
            });
    }

    /// <summary>How it ended, once <see cref="Read"/> has given nothing.</summary>
    public ShellEnd End => new(_code.Number, _signal.Word);

    /// <param name="clients">Connects.</param>
    /// <param name="host">Where.</param>
    /// <param name="program">What runs in the place of the login shell; null for that itself.</param>
    /// <param name="columns">The width that it begins with.</param>
    /// <param name="rows">The height that it begins with.</param>
    /// <exception cref="SshFailedException">There is no connection, or the host gives no terminal.</exception>
    public static async Task<RemoteShell> OpenAsync(
        SshClients clients,
        SshHost host,
        RemoteCommand? program,
        int columns,
        int rows
    )
    {
        var client = (SshClient)await clients.ConnectAsync(host, SshPurpose.Terminal);
        return await SshClients.Apart(() => Begin(client, host, program, columns, rows));
    }

    /// <summary>Waits for what it says next; 0 when it is over.</summary>
    public int Read(Span<byte> buffer)
    {
        var read = _stream.Read(buffer);
        lock (_room)
        {
            Monitor.Pulse(_room);
        }

        return read;
    }

    /// <summary>Types; waits while the host takes no more.</summary>
    public void Write(byte[] bytes) =>
        Do(() =>
        {
            _stream.Write(bytes, 0, bytes.Length);
            _stream.Flush();
        });

    public void Resize(int columns, int rows) => Do(() => _stream.ChangeWindowSize((uint)columns, (uint)rows, 0, 0));

    /// <summary>Lets whoever reads go when the connection has gone: its stream alone would wait for ever.</summary>
    public void EndIfLost() =>
        Do(() =>
        {
            if (!_over && !_client.IsConnected)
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
        _over = true;
        lock (_room)
        {
            Monitor.PulseAll(_room);
        }

        _stream.Dispose();
    }

    private static RemoteShell Begin(SshClient client, SshHost host, RemoteCommand? program, int columns, int rows)
    {
        RemoteShell? shell = null;
        try
        {
            shell = new(client, columns, rows);
            if (program is not null)
            {
                shell.BeginInstead(host, program);
            }

            return shell;
        }
        catch (Exception e) when (SshClients.IsBreak(e))
        {
            shell?.Dispose();
            client.Dispose();
            throw new SshFailedException(SshTrouble.Refused, $"{host.Node} gives {host.User} no terminal: {e.Message}");
        }
        catch (SshFailedException)
        {
            shell?.Dispose();
            throw;
        }
    }

    /// <summary>A terminal of SSH.NET begins with a login shell always, so the program is typed into that; nobody sees this.</summary>
    private void BeginInstead(SshHost host, RemoteCommand program)
    {
        Write(System.Text.Encoding.UTF8.GetBytes(program.TypedFor(host)));
        using var late = new CancellationTokenSource(LongestToBegin);
        using var ends = late.Token.Register(_stream.Dispose);
        var (said, letter) = (new Kept(2_000), new byte[1]);
        while (Read(letter) == 1)
        {
            if (letter[0] == 1)
            {
                return;
            }

            said.Add(letter);
        }

        throw new SshFailedException(
            SshTrouble.Refused,
            $"The shell of {host.User} on {host.Node} did not begin what it was asked for. It said: {said}"
        );
    }

    /// <summary>Runs on the thread that reads the connection. SSH.NET makes room at the host for as much as has come, read or not;
    /// only while this thread waits does the host wait, too.</summary>
    private void HoldBack(object? sender, ShellDataEventArgs e)
    {
        lock (_room)
        {
            while (!_over && _stream.Length > MostUnread)
            {
                Monitor.Wait(_room);
            }
        }
    }

    private static void Do(Action what)
    {
        try
        {
            what();
        }
        catch (Exception e) when (SshClients.IsBreak(e))
        {
            // It is over, which whoever reads learns.
        }
    }

    /// <summary>What the host says of the end of a program, for which the stream of SSH.NET has no property.</summary>
    private sealed class Told(string name) : RequestInfo
    {
        public override string RequestName => name;

        public int? Number { get; private set; }

        public string? Word { get; private set; }

        protected override void LoadData()
        {
            base.LoadData();
            if (name == "exit-status")
            {
                Number = (int)ReadUInt32();
            }
            else
            {
                Word = ReadString(System.Text.Encoding.ASCII);
            }
        }
    }
}

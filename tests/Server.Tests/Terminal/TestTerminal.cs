using System.Text;
using Jarvis.Server.Tests.Cluster;
using MessagePack;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Terminal;

/// <summary>A screen with a terminal, connected as a browser is: by cookie, over MessagePack.</summary>
internal sealed class TestTerminal : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TestTimeout.Hang;
    private readonly HubConnection _connection;
    private StringBuilder _text = new();
    private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();
    private readonly SemaphoreSlim _news = new(0);
    private readonly Lock _lock = new();

    private TestTerminal(HubConnection connection)
    {
        _connection = connection;
        connection.On<string, string, long>("Ready", (id, title, past) =>
            Note(() => (Id, Title, Past) = (id, title, past))
        );
        connection.On<byte[], long>("Output", Said);
        connection.On<int>("Taken", bytes => Note(() => Taken += bytes));
        connection.On<int?>("Exited", code => Note(() => End = $"exit {code}"));
        connection.On<string, string, string>("Failed", (code, message, _) =>
            Note(() => (End, Words) = (code, message))
        );
    }

    public string Id { get; private set; } = "";

    public string Title { get; private set; } = "";

    /// <summary>The cursor up to which it was said before this screen came.</summary>
    public long Past { get; private set; }

    /// <summary>How it ended: <c>exit 0</c>, or the code of a failure.</summary>
    public string? End { get; private set; }

    /// <summary>The message of a failure.</summary>
    public string? Words { get; private set; }

    public long Taken { get; private set; }

    public long Cursor { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>False for a screen that draws nothing, as one that hangs.</summary>
    public bool Draws { get; set; } = true;

    /// <summary>Takes what is said from now on, of which no text is kept then.</summary>
    public Action<byte[]>? Sink { get; set; }

    public string Text
    {
        get
        {
            lock (_lock)
            {
                return _text.ToString();
            }
        }
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static Task<TestTerminal> ConnectAsync(ClusterRig rig, Signed? as1 = null) =>
        ConnectAsync(rig.Server, as1 ?? rig.Signed);

    public static async Task<TestTerminal> ConnectAsync(TestServer server, Signed signed)
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/terminal"), o =>
            {
                o.Headers["Cookie"] = signed.HubCookie;
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                o.SkipNegotiation = true;
                o.Transports = Microsoft.AspNetCore.Http.Connections.HttpTransportType.WebSockets;
            })
            .AddMessagePackProtocol(o => o.SerializerOptions = MessagePackSerializerOptions.Standard)
            .Build();
        var terminal = new TestTerminal(connection);
        await connection.StartAsync(Stop);
        return terminal;
    }

    public static async Task<TestTerminal> OpenAsync(
        ClusterRig rig,
        string target = "node/pve1",
        int columns = 100,
        int rows = 30,
        Signed? as1 = null
    )
    {
        var terminal = await ConnectAsync(rig, as1);
        await terminal.AskAsync("Start", "lab1", target, columns, rows);
        await terminal.UntilAsync(() => terminal.Id.Length > 0 || terminal.End is not null);
        return terminal;
    }

    /// <summary>Takes up the terminal of another connection.</summary>
    public static async Task<TestTerminal> AttachAsync(ClusterRig rig, string id, long cursor, Signed? as1 = null)
    {
        var terminal = await ConnectAsync(rig, as1);
        await terminal.AskAsync("Attach", id, cursor);
        return terminal;
    }

    public Task AskAsync(string method, params object[] arguments) =>
        _connection.InvokeCoreAsync(method, arguments, Stop);

    public Task TypeAsync(string text) => AskAsync("Input", Encoding.UTF8.GetBytes(text));

    public Task SaysAsync(string text) => UntilAsync(() => Text.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits for the shell.</summary>
    public Task PromptsAsync() =>
        UntilAsync(() =>
            Text.EndsWith("# ", StringComparison.Ordinal) || Text.EndsWith("$ ", StringComparison.Ordinal)
        );

    public async Task<string> EndsAsync()
    {
        await UntilAsync(() => End is not null);
        return End!;
    }

    public async Task UntilAsync(Func<bool> holds)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        late.CancelAfter(Patience);
        try
        {
            while (!holds())
            {
                await _news.WaitAsync(late.Token);
            }
        }
        catch (OperationCanceledException) when (!Stop.IsCancellationRequested)
        {
            Assert.Fail($"It never came so far; {End} {Words}; it said: {Text}");
        }
    }

    /// <summary>Forgets what it said so far.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _text = new();
        }
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private void Note(Action what)
    {
        what();
        _news.Release();
    }

    private async Task Said(byte[] bytes, long cursor)
    {
        if (Sink is { } sink)
        {
            sink(bytes);
        }
        else
        {
            lock (_lock)
            {
                var letters = new char[_decoder.GetCharCount(bytes, flush: false)];
                _decoder.GetChars(bytes, letters, flush: false);
                if (_text.Length > 4 << 20)
                {
                    _text = new();
                }

                _text.Append(letters);
            }
        }

        (Cursor, Bytes) = (cursor, Bytes + bytes.Length);
        _news.Release();
        if (Draws)
        {
            await _connection.SendAsync("Drawn", cursor, Stop);
        }
    }
}

using System.Text;
using Jarvis.Server.Tests.Integrations.Clusters;
using MessagePack;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>A terminal client that connects like a browser, with a cookie and MessagePack.</summary>
internal sealed class TestTerminal : IAsyncDisposable
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;
    private readonly HubConnection _connection;
    private StringBuilder _text = new();
    private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();
    private readonly SemaphoreSlim _changed = new(0);
    private readonly Lock _lock = new();

    private TestTerminal(HubConnection connection)
    {
        _connection = connection;
        connection.On("UsesConsole", () => Update(() => UsesConsole = true));
        connection.On<string, string, long>("Ready", (id, title, backlogCursor) =>
            Update(() => (Id, Title, BacklogCursor) = (id, title, backlogCursor))
        );
        connection.On<byte[], long>("Output", OnOutputAsync);
        connection.On<int>("Taken", bytes => Update(() => AcceptedBytes += bytes));
        connection.On<int?>("Exited", code => Update(() => EndReason = $"exit {code}"));
        connection.On<string, string, string>("Failed", (code, message, _) =>
            Update(() => (EndReason, ErrorMessage) = (code, message))
        );
    }

    public string Id { get; private set; } = "";

    public string Title { get; private set; } = "";

    public bool UsesConsole { get; private set; }

    /// <summary>The end of the output that was produced before this client attached.</summary>
    public long BacklogCursor { get; private set; }

    /// <summary>How the terminal ended: <c>exit 0</c>, or an error code.</summary>
    public string? EndReason { get; private set; }

    /// <summary>The error message, if the terminal failed.</summary>
    public string? ErrorMessage { get; private set; }

    public long AcceptedBytes { get; private set; }

    public long Cursor { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>False to simulate a hung client that acknowledges no output.</summary>
    public bool Acknowledges { get; set; } = true;

    public long UnacknowledgedBytes { get; private set; }

    /// <summary>If set, receives the output, which is then not stored as text.</summary>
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

    public static Task<TestTerminal> ConnectAsync(ClusterRig rig, SignedInUser? user = null) =>
        ConnectAsync(rig.Server, user ?? rig.Signed);

    public static async Task<TestTerminal> ConnectAsync(TestServer server, SignedInUser inUser)
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/terminal"), o =>
            {
                o.Headers["Cookie"] = inUser.HubCookie;
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                MemoryNetwork.Configure(o);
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
        SignedInUser? user = null
    )
    {
        var terminal = await ConnectAsync(rig, user);
        await terminal.InvokeAsync("Start", "lab1", target, columns, rows);
        await terminal.UntilAsync(() => terminal.Id.Length > 0 || terminal.EndReason is not null);
        return terminal;
    }

    /// <summary>Attaches to a terminal that another connection opened.</summary>
    public static async Task<TestTerminal> AttachAsync(
        ClusterRig rig,
        string id,
        long cursor,
        SignedInUser? user = null
    )
    {
        var terminal = await ConnectAsync(rig, user);
        await terminal.InvokeAsync("Attach", id, cursor);
        return terminal;
    }

    public Task InvokeAsync(string method, params object[] arguments) =>
        _connection.InvokeCoreAsync(method, arguments, Stop);

    public Task TypeAsync(string text) => InvokeAsync("Input", Encoding.UTF8.GetBytes(text));

    public Task WaitForTextAsync(string text) => UntilAsync(() => Text.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits for the shell prompt.</summary>
    public Task WaitForPromptAsync() =>
        UntilAsync(() =>
            Text.EndsWith("# ", StringComparison.Ordinal) || Text.EndsWith("$ ", StringComparison.Ordinal)
        );

    public async Task<string> WaitForEndAsync()
    {
        await UntilAsync(() => EndReason is not null);
        return EndReason!;
    }

    public async Task UntilAsync(Func<bool> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        timeout.CancelAfter(WaitTimeout);
        try
        {
            while (!condition())
            {
                await _changed.WaitAsync(timeout.Token);
            }
        }
        catch (OperationCanceledException) when (!Stop.IsCancellationRequested)
        {
            Assert.Fail($"Timed out waiting for the condition; {EndReason} {ErrorMessage}; output: {Text}");
        }
    }

    /// <summary>Discards the output received so far.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _text = new();
        }
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private void Update(Action action)
    {
        action();
        _changed.Release();
    }

    private async Task OnOutputAsync(byte[] bytes, long cursor)
    {
        if (Sink is { } sink)
        {
            sink(bytes);
        }
        else
        {
            lock (_lock)
            {
                var chars = new char[_decoder.GetCharCount(bytes, flush: false)];
                _decoder.GetChars(bytes, chars, flush: false);
                if (_text.Length > 4 << 20)
                {
                    _text = new();
                }

                _text.Append(chars);
            }
        }

        (Cursor, Bytes) = (cursor, Bytes + bytes.Length);
        var acknowledges = Acknowledges;
        UnacknowledgedBytes = acknowledges ? 0 : UnacknowledgedBytes + bytes.Length;
        _changed.Release();
        if (acknowledges)
        {
            await _connection.SendAsync("Drawn", cursor, Stop);
        }
    }
}

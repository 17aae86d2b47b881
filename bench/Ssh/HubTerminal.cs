using System.Text;
using Jarvis.Bench.Harness;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Ssh;

/// <summary>A Jarvis terminal, used through its hub as a browser does.</summary>
internal sealed class HubTerminal : Shell
{
    private readonly HubConnection _hub;
    private string? _exitReason;

    private HubTerminal(ServerProcess server, CancellationToken cancellationToken)
        : base(cancellationToken)
    {
        _hub = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/terminal"), o =>
            {
                o.Headers["Cookie"] = server.Cookie ?? throw new InvalidOperationException("Sign in first.");
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                (o.SkipNegotiation, o.Transports) = (true, HttpTransportType.WebSockets);
            })
            .AddMessagePackProtocol(o => o.SerializerOptions = MessagePackSerializerOptions.Standard)
            .Build();
        _hub.On<byte[], long>("Output", async (bytes, cursor) =>
        {
            OnOutput(bytes);
            await _hub.SendAsync("Drawn", cursor, Cancellation);
        });
        _hub.On<int?>("Exited", code => OnExit($"exit {code}"));
        _hub.On<string, string, string>("Failed", (_, reason, _) => OnExit(reason));
    }

    public static async Task<HubTerminal> OpenAsync(
        ServerProcess server,
        string cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var terminal = new HubTerminal(server, cancellationToken);
        await terminal._hub.StartAsync(cancellationToken);
        await terminal._hub.InvokeAsync("Start", cluster, $"node/{node}", 100, 30, cancellationToken);
        await terminal.WaitUntilAsync(() => terminal.Bytes > 0 || terminal._exitReason is not null);
        return terminal._exitReason is null ? terminal : throw new InvalidOperationException(terminal._exitReason);
    }

    public override Task TypeAsync(string text) => _hub.SendAsync("Input", Encoding.UTF8.GetBytes(text), Cancellation);

    /// <summary>Waits for the remote shell to exit successfully.</summary>
    public async Task WaitForExitAsync()
    {
        await WaitUntilAsync(() => _exitReason is not null);
        if (_exitReason != "exit 0")
        {
            throw new InvalidOperationException(_exitReason);
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await _hub.DisposeAsync();
        await base.DisposeAsync();
    }

    private void OnExit(string exitReason)
    {
        _exitReason = exitReason;
        SignalChange();
    }
}

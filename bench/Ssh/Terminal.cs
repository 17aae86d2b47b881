using System.Text;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Ssh;

/// <summary>A terminal of the product, over its hub as a browser has it.</summary>
internal sealed class Terminal : Shell
{
    private readonly HubConnection _hub;
    private string? _end;

    private Terminal(ServerProcess server, CancellationToken cancellationToken)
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
            Said(bytes);
            await _hub.SendAsync("Drawn", cursor, Stop);
        });
        _hub.On<int?>("Exited", code => End($"exit {code}"));
        _hub.On<string, string, string>("Failed", (_, why, _) => End(why));
    }

    public static async Task<Terminal> OpenAsync(
        ServerProcess server,
        string cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var terminal = new Terminal(server, cancellationToken);
        await terminal._hub.StartAsync(cancellationToken);
        await terminal._hub.InvokeAsync("Start", cluster, $"node/{node}", 100, 30, cancellationToken);
        await terminal.UntilAsync(() => terminal.Bytes > 0 || terminal._end is not null);
        return terminal._end is null ? terminal : throw new InvalidOperationException(terminal._end);
    }

    public override Task TypeAsync(string text) => _hub.SendAsync("Input", Encoding.UTF8.GetBytes(text), Stop);

    /// <summary>Waits for the program there to end.</summary>
    public async Task EndsAsync()
    {
        await UntilAsync(() => _end is not null);
        if (_end != "exit 0")
        {
            throw new InvalidOperationException(_end);
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await _hub.DisposeAsync();
        await base.DisposeAsync();
    }

    private void End(string how)
    {
        _end = how;
        Wake();
    }
}

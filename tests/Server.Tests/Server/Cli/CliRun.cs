using Jarvis.Proxmox;
using Jarvis.Server.Cli;
using Microsoft.Extensions.Time.Testing;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Server.Cli;

/// <summary>Runs a command and captures its exit code and output.</summary>
internal sealed record CliRun(int Code, string Output, string Error)
{
    /// <summary>On a busy machine, a TLS handshake alone can exceed a real timeout.</summary>
    private static readonly ProxmoxTransport WithoutTimeouts = new()
    {
        TimeoutClock = new FakeTimeProvider(),
        ConfigureHandler = handler => handler.ConnectTimeout = Timeout.InfiniteTimeSpan,
    };

    public static Task<CliRun> ExecuteAsync(params string[] args) => ExecuteWithInputAsync(null, args);

    public static async Task<CliRun> ExecuteWithInputAsync(string? input, params string[] args)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        using var reader = new StringReader(input ?? "");
        using var noScope = AmbientScope.Leave();
        var code = await CliCommands.RunAsync(
            args,
            new(() => reader, output, error) { ClusterReader = new(WithoutTimeouts) },
            TestContext.Current.CancellationToken
        );
        return new(code, output.ToString(), error.ToString());
    }
}

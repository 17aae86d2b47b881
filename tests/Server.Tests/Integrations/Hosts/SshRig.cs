using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>The server with one node backed by a real SSH server, and other nodes without SSH settings.</summary>
internal sealed class SshRig : IAsyncDisposable
{
    public const string Cluster = "lab";

    public required Sshd Host { get; init; }

    public required TestServer Server { get; init; }

    public required string Bearer { get; init; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<SshRig> StartAsync(params (string Key, string Value)[] settings)
    {
        var host = await Sshd.StartAsync();
        var server = await TestServer.StartAsync([.. host.Settings("pve1"), .. settings], configure: builder =>
            builder.Services.Replace(ServiceDescriptor.Singleton<INodeDirectory, FixedNodeDirectory>())
        );
        return new()
        {
            Host = host,
            Server = server,
            Bearer = (await server.SignInAsync()).Access,
        };
    }

    /// <summary>Starts the rig and accepts the host key.</summary>
    public static async Task<SshRig> StartAcceptedAsync(params (string Key, string Value)[] settings)
    {
        var rig = await StartAsync(settings);
        var (status, response) = await rig.AcceptAsync(await rig.Host.FingerprintAsync());
        Assert.True(status is HttpStatusCode.OK, response.ToString());
        return rig;
    }

    public async Task<JsonElement> GetNodeAsync(string node)
    {
        using var response = await Server.SendAsync(HttpMethod.Get, "/api/ssh/hosts", Bearer);
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Stop))
            .EnumerateArray()
            .Single(h => h.GetProperty("node").GetString() == node);
    }

    public async Task<JsonElement> TestAsync(string node = "pve1")
    {
        using var response = await Server.SendAsync(HttpMethod.Post, $"/api/ssh/hosts/{Cluster}/{node}/test", Bearer);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Stop);
    }

    public async Task<(HttpStatusCode Status, JsonElement Answer)> AcceptAsync(string fingerprint)
    {
        using var response = await Server.SendAsync(
            HttpMethod.Post,
            $"/api/ssh/hosts/{Cluster}/pve1/accept",
            new { fingerprint },
            Bearer
        );
        return (response.StatusCode, await response.Content.ReadFromJsonAsync<JsonElement>(Stop));
    }

    public Task<CommandResult> RunAsync(
        RemoteCommand command,
        string node = "pve1",
        CancellationToken? cancellationToken = null
    ) =>
        Server
            .Services.GetRequiredService<SshCommandRunner>()
            .RunAsync(
                Server.Services.GetRequiredService<SshHostResolver>().Get(Cluster, node),
                command,
                cancellationToken ?? Stop
            );

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        await Host.DisposeAsync();
    }

    private sealed class FixedNodeDirectory : INodeDirectory
    {
        public IReadOnlyList<(string Key, string Name)> GetClusters() => [(Cluster, Cluster)];

        public string? FindAddress(string cluster, string node) => null;

        public IReadOnlyList<(string Cluster, string Node)> GetAll() =>
            [(Cluster, "pve1"), (Cluster, "pve2"), (Cluster, "pve3")];
    }
}

using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Ssh;

/// <summary>The product with one node, which is a real SSH server, and one that is not set up.</summary>
internal sealed class SshRig : IAsyncDisposable
{
    private const string Cluster = "lab";

    public required Sshd Host { get; init; }

    public required TestServer Server { get; init; }

    public required string Bearer { get; init; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<SshRig> StartAsync(params (string Key, string Value)[] more)
    {
        var host = await Sshd.StartAsync();
        var server = await TestServer.StartAsync([.. host.Settings("pve1"), .. more], adjust: builder =>
            builder.Services.Replace(
                ServiceDescriptor.Singleton(
                    new SshNodes(() => [(Cluster, "pve1"), (Cluster, "pve2"), (Cluster, "pve3")])
                )
            )
        );
        return new()
        {
            Host = host,
            Server = server,
            Bearer = (await server.SignInAsync()).Access,
        };
    }

    /// <summary>The same, with the host's key accepted.</summary>
    public static async Task<SshRig> StartAcceptedAsync(params (string Key, string Value)[] more)
    {
        var rig = await StartAsync(more);
        var (status, answer) = await rig.AcceptAsync(await rig.Host.FingerprintAsync());
        Assert.True(status is HttpStatusCode.OK, answer.ToString());
        return rig;
    }

    public async Task<JsonElement> NodeAsync(string node)
    {
        using var answer = await Server.SendAsync(HttpMethod.Get, "/api/ssh/hosts", Bearer);
        return (await answer.Content.ReadFromJsonAsync<JsonElement>(Stop))
            .EnumerateArray()
            .Single(h => h.GetProperty("node").GetString() == node);
    }

    public async Task<JsonElement> TestAsync(string node = "pve1")
    {
        using var answer = await Server.SendAsync(HttpMethod.Post, $"/api/ssh/hosts/{Cluster}/{node}/test", Bearer);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Content.ReadFromJsonAsync<JsonElement>(Stop);
    }

    public async Task<(HttpStatusCode Status, JsonElement Answer)> AcceptAsync(string fingerprint)
    {
        using var answer = await Server.SendAsync(
            HttpMethod.Post,
            $"/api/ssh/hosts/{Cluster}/pve1/accept",
            new { fingerprint },
            Bearer
        );
        return (answer.StatusCode, await answer.Content.ReadFromJsonAsync<JsonElement>(Stop));
    }

    public Task<CommandResult> RunAsync(RemoteCommand command, string node = "pve1", CancellationToken? stop = null) =>
        Server
            .Services.GetRequiredService<SshCommands>()
            .RunAsync(Server.Services.GetRequiredService<SshHosts>().Get(Cluster, node), command, stop ?? Stop);

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        await Host.DisposeAsync();
    }
}

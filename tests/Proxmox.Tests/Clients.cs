namespace Jarvis.Proxmox.Tests;

internal static class Clients
{
    public const string Secret = "5e1f0c9a-1111-4222-8333-444455556666";

    public static ProxmoxOptions Options(params ScriptedServer[] servers) =>
        new()
        {
            Endpoints = [.. servers.Select(server => server.Address)],
            Credential = ProxmoxCredential.FromToken($"jarvis@pve!watch={Secret}"),
            Fingerprints = [.. servers.Select(server => server.Fingerprint)],
            Timeout = TestTimeout.Hang,
            ConnectTimeout = TestTimeout.Hang,
        };

    public static ProxmoxClient Create(params ScriptedServer[] servers) => new(Options(servers), TimeProvider.System);

    /// <summary>A client whose requests time out only when <paramref name="clock"/> advances by the timeout.</summary>
    public static ProxmoxClient WithTimeoutClock(
        TimeProvider clock,
        TimeSpan timeout,
        params ScriptedServer[] servers
    ) =>
        new(
            Options(servers) with
            {
                Timeout = timeout,
                Transport = new() { TimeoutClock = clock },
            },
            clock
        );

    public static async Task<ProxmoxException> GetFailureAsync(
        ScriptedServer server,
        CancellationToken cancellationToken
    )
    {
        using var client = Create(server);
        return await Assert.ThrowsAsync<ProxmoxException>(() => client.GetResourcesAsync(cancellationToken));
    }
}

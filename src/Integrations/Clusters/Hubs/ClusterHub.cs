using System.Diagnostics;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Integrations.Clusters;

/// <summary><c>/hubs/cluster</c>: the live state of the clusters.</summary>
[Authorize, AllowScoped]
internal sealed class ClusterHub(ClusterBroadcaster broadcaster, LiveClusters clusters)
    : Hub<IClusterHubClient>,
        IClusterHub
{
    // The dashboard subscribes whenever the user opens a node or a guest, so a subscription costs one token.
    private const int TokenBurst = 60;
    private const int TokensPerSecond = 6;
    private const int ResyncTokens = 12;
    private const string ConnectionKey = "screen";

    public override async Task OnConnectedAsync()
    {
        if (broadcaster.TryAdd(Context) is not { } connection)
        {
            await FailAsync("TOO_MANY_CONNECTIONS", "Too many live connections. Close some tabs and try again.");
            Context.Abort();
            return;
        }

        Context.Items[ConnectionKey] = connection;
        HubRateLimit.Attach(Context, TokenBurst, TokensPerSecond, tokensPerPeriod: ResyncTokens);
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        if (Connection is { } connection)
        {
            broadcaster.Remove(connection);
        }

        HubRateLimit.Detach(Context);
        return Task.CompletedTask;
    }

    [AllowScoped]
    public async Task Subscribe(string? cluster, string scope)
    {
        if (!await CheckRateLimitAsync(1, "Too many subscriptions. The limit is 60 at once, then six per second."))
        {
            return;
        }

        if (cluster is not null && clusters.Find(cluster) is null)
        {
            await FailAsync(
                "CLUSTER_UNKNOWN",
                $"Unknown cluster key. Available keys: {string.Join(", ", clusters.All.Select(c => c.Key))}."
            );
        }
        else if (SubscriptionScope.Parse(cluster, scope) is not { } parsedScope)
        {
            await FailAsync(
                "BAD_SCOPE",
                "The scope must be 'cluster', or 'node/NAME' or 'guest/VMID' together with a cluster key."
            );
        }
        else
        {
            Connection?.SetScope(parsedScope);
        }
    }

    [AllowScoped]
    public async Task Resync()
    {
        if (await CheckRateLimitAsync(ResyncTokens, HubRateLimit.DefaultMessage))
        {
            Connection?.Refresh();
        }
    }

    private ClusterHubConnection? Connection =>
        Context.Items.TryGetValue(ConnectionKey, out var connection) ? connection as ClusterHubConnection : null;

    private async Task<bool> CheckRateLimitAsync(int tokens, string message)
    {
        if (HubRateLimit.TryAcquire(Context, tokens))
        {
            return true;
        }

        await FailAsync("RATE_LIMITED", message);
        return false;
    }

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, Activity.Current?.Id ?? Context.ConnectionId);
}

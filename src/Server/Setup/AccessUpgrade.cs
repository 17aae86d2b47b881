using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Setup;

/// <summary>
/// Completes the rows of release 0.3.0 from the event log, which a migration of <c>jarvis.db</c> cannot read. Only the
/// log tells an administrator's choice from a value that an upgrade wrote. Until then, the stricter value applies.
/// </summary>
internal sealed class AccessUpgrade(
    EventLog events,
    Documents<StoredSignInPolicy> signInPolicies,
    Documents<StoredAppDiscovery> discovery,
    AccountStore accounts,
    WallTokenStore wallTokens,
    WallTokenService wallService,
    IHostApplicationLifetime lifetime,
    WorkerSupervisor supervisor
) : Worker(supervisor, "data upgrade")
{
    private static readonly TimeSpan MaxEventDelay = TimeSpan.FromSeconds(10);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await ConfirmSignInPolicyAsync(cancellationToken);
        await ReopenAppLogsAsync(cancellationToken);
        await AssignWallOwnersAsync(cancellationToken);
    }

    /// <summary>After a failure, the next start tries again.</summary>
    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await lifetime.WaitUntilStartedAsync(stoppingToken);
        await RunStepAsync(RunAsync, stoppingToken);
    }

    private async Task ConfirmSignInPolicyAsync(CancellationToken cancellationToken)
    {
        var isUnconfirmed = (await signInPolicies.GetAsync(cancellationToken)).WasOff;
        if (isUnconfirmed && await events.ReadAfterAsync(0, "auth.policy-changed", 1, cancellationToken) is not [])
        {
            await signInPolicies.UpdateAsync(
                "",
                policy => policy.WasOff ? new(RequireRecentSignIn: false) : policy,
                cancellationToken
            );
        }
    }

    private async Task ReopenAppLogsAsync(CancellationToken cancellationToken)
    {
        foreach (var row in (await discovery.ListAsync(cancellationToken)).Where(row => row.LogsWereOpen))
        {
            var saves = await events.ReadAfterAsync(0, "app.settings", EventQuery.MaxLimit, cancellationToken);
            var values = saves.Where(save => save.Event.Cluster == row.Cluster).Select(ReadLogAccess).ToList();

            // A save from before the setting existed shows that an upgrade opened them, unless they were closed since.
            var wasChosen = !values.Contains(null) || values.Contains(false);
            await discovery.UpdateAsync(
                row.Cluster,
                stored =>
                    stored.LogsWereOpen
                        ? new(stored.Cluster, stored.Settings with { LogsForViewers = wasChosen })
                        : stored,
                cancellationToken
            );
        }
    }

    private static bool? ReadLogAccess(EventRow save) =>
        save.Event.Data is { } data && data.TryGetProperty("logsForViewers", out var value) ? value.GetBoolean() : null;

    /// <summary>Revokes the links of deleted accounts. A link whose event has expired stays without an owner.</summary>
    private async Task AssignWallOwnersAsync(CancellationToken cancellationToken)
    {
        var tokens = await wallTokens.ListWallTokensAsync(cancellationToken);
        foreach (var token in tokens.Where(token => token.Owner is null))
        {
            if (await FindCreatorAsync(token, cancellationToken) is not { } creator)
            {
                continue;
            }

            // A later account with the same name did not create the link.
            if ((await accounts.FindAccountAsync(creator, cancellationToken))?.CreatedAt <= token.CreatedAt)
            {
                await wallTokens.SetOwnerAsync(token.Id, creator, cancellationToken);
            }
            else
            {
                await wallService.RemoveAsync(token.Id, "Jarvis", cancellationToken);
            }
        }
    }

    private async Task<string?> FindCreatorAsync(WallTokenView token, CancellationToken cancellationToken)
    {
        var page = await events.ReadAsync(
            new()
            {
                Type = "wall.added",
                From = token.CreatedAt,
                To = token.CreatedAt + MaxEventDelay,
            },
            cancellationToken
        );
        // The text of an old event is deleted, but its actor remains.
        var named = page.Items.LastOrDefault(row =>
            row.Event.Summary.EndsWith($" token {token.Name}", StringComparison.Ordinal)
        );
        return (named ?? page.Items.MinBy(row => row.Id))?.Event.Actor;
    }
}

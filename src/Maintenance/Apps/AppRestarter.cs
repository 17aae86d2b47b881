using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Restarts an app, and then the containers that use its network, which would otherwise run on without one.</summary>
internal sealed class AppRestarter(
    AppReader reader,
    AppRefresher refresher,
    GuestShellService shell,
    Lazy<IGuestServiceChecks> serviceChecks,
    TargetResolver resolver,
    AppDiscoveryStore settings,
    TimeProvider time
)
{
    private const int MaxNames = 8;
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromMinutes(3);

    /// <summary>An app that fails at its start is briefly running.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(3);

    /// <exception cref="WrongStateException">The app or one of its dependents cannot be restarted.</exception>
    public async Task<Plan> PlanAsync(CurrentApp target, CancellationToken cancellationToken)
    {
        var command = AppCommands.Restart(target.App);
        await TargetResolver.RequireUnlockedAsync(
            resolver.CreateHandle(target.Cluster, target.Guest),
            cancellationToken
        );
        var apps = await ListAppsAsync(target, cancellationToken);
        var dependents = ListDependents(target, apps);
        dependents.ForEach(dependent => AppCommands.Restart(dependent.App));
        var vmid = FormattableString.Invariant($"{target.Guest.Vmid}");
        return new()
        {
            Summary =
                $"Restart {Describe(target)}{(dependents.Count == 0 ? "" : $", and then {ListNames(dependents)}")}.",
            // The last report can be minutes old, so the rows claim no present state.
            Changes = [.. from app in dependents.Prepend(target) select new Change(app.App.Name, null, "restarted")],
            Touches = [new(new(Kind.Guest, vmid, target.Cluster.Key), Effect.Changes)],
            WarningDetails =
            [
                .. DescribeNetwork(target, dependents, apps)
                    .Select(text => new PlanWarning(text) { Cause = CauseCode.Dependents }),
                $"The app will be unavailable briefly. Jarvis runs this as root: {string.Join(' ', command)}",
            ],
            Undo = UndoTexts.Restart,
            Binds = [target.Item.Id],
        };
    }

    /// <summary>Returns the app as it is after the restart.</summary>
    public async Task<CurrentApp> RestartAsync(CurrentApp target, ToolRun run, CancellationToken cancellationToken)
    {
        var handle = resolver.CreateHandle(target.Cluster, target.Guest);
        using var suppression = serviceChecks.Value.SuppressAlerts(target.Cluster.Key, target.Guest.Vmid);
        var apps = await ReadAgainAsync(target, handle, cancellationToken);
        var before = Find(apps, target);
        var dependents = ListDependents(before, apps);
        if (AppCommands.ResetStartLimit(before.App) is { } reset)
        {
            // The restart reports a unit that systemd still refuses.
            await shell.RunAsync(handle, reset, RestartTimeout, cancellationToken);
        }

        var result = await shell.RunAsync(handle, AppCommands.Restart(before.App), RestartTimeout, cancellationToken);
        if (result.ExitCode != 0)
        {
            await refresher.RefreshAsync(handle, cancellationToken);
            var cause = await FindCauseAsync(handle, before, cancellationToken);
            AppCommands.RequireSuccess(
                cause is null ? result : result with { Output = cause, Errors = "" },
                $"Cannot restart {Describe(target)}"
            );
        }

        // The read-back names a dependent whose restart has failed, and the others must still get theirs.
        foreach (var dependent in dependents)
        {
            await shell.RunAsync(handle, AppCommands.Restart(dependent.App), RestartTimeout, cancellationToken);
        }

        await Task.Delay(SettleTime, time, cancellationToken);
        var after = before;
        await run.VerifyAsync(async token =>
        {
            var current = await ReadAgainAsync(target, handle, token);
            var own = CheckRestart(before, after = Find(current, target));
            var results = dependents.ConvertAll(dependent => CheckRestart(dependent, Find(current, dependent)));
            RecordResults(run, [target, .. dependents], [own, .. results]);
            return results.Prepend(own).FirstOrDefault(check => check.State is not VerificationState.Verified)
                ?? (dependents.Count == 0 ? own : Verification.Verified(DescribeAll(target, dependents)));
        });
        return after;
    }

    private static void RecordResults(ToolRun run, List<CurrentApp> apps, List<Verification> checks)
    {
        if (apps.Count == 1)
        {
            return;
        }

        run.Expect("Restarted", "app", apps.Select(app => app.App.Name));
        foreach (var (app, check) in apps.Zip(checks))
        {
            var name = app.App.Name;
            run.Record(check.Contradicts() ? TargetResult.Failed(name, check.Detail) : TargetResult.Done(name));
        }
    }

    /// <summary>Nearest first, because a container can join the network through another one.</summary>
    private static List<CurrentApp> ListDependents(CurrentApp target, List<CurrentApp> apps)
    {
        List<CurrentApp> found = [target];
        for (var index = 0; index < found.Count; index++)
        {
            var provider = found[index].App.Container;
            found.AddRange(
                apps.FindAll(app =>
                    app.App.IsRunning()
                    && app.App.Container?.UsesNetworkOf(provider) is true
                    && !found.Exists(other => other.Item.Id == app.Item.Id)
                )
            );
        }

        return found[1..];
    }

    private static IEnumerable<string> DescribeNetwork(
        CurrentApp target,
        List<CurrentApp> dependents,
        List<CurrentApp> apps
    )
    {
        if (dependents.Count > 0)
        {
            yield return $"{ListNames(dependents)} would lose the network of {target.App.Name}, "
                + $"so Jarvis restarts {(dependents.Count == 1 ? "it" : "them")} too.";
        }

        var stopped = apps.FindAll(app =>
            !app.App.IsRunning() && target.App.Container?.UsesNetworkOf(app.App.Container) is true
        );
        if (stopped.Count > 0)
        {
            yield return $"{target.App.Name} uses the network of {ListNames(stopped)}, which was not running at the "
                + "last check. It cannot start without it.";
        }
    }

    private static Verification CheckRestart(CurrentApp before, CurrentApp after)
    {
        var isSameRun =
            before.App.Container?.StartedAt == after.App.Container?.StartedAt
            && before.App.Service?.Instance == after.App.Service?.Instance;
        var name = Describe(after);
        if (after.App.IsRunning())
        {
            return isSameRun && before.App.IsRunning()
                ? Verification.Contradicted($"{name} has been running since before the request")
                : Verification.Verified($"{name} is running");
        }

        return after.Item.State switch
        {
            AppState.Finished when !isSameRun => Verification.Verified($"{name} ran once and exited without an error"),
            AppState.Starting => Verification.NotConfirmed($"{name} is still starting"),
            _ => Verification.Contradicted($"{name} is not running. Check its logs for the cause"),
        };
    }

    /// <exception cref="ReadFailedException">The app's state is unknown.</exception>
    private static CurrentApp Find(List<CurrentApp> apps, CurrentApp earlier)
    {
        var current = AppLookup.FindOne(apps, earlier.Item.Id);
        return current.Item.State is AppState.Unknown
            ? throw new ReadFailedException($"Cannot read {Describe(earlier)}. {current.Item.Detail}")
            : current;
    }

    /// <summary>Only for an app whose name <see cref="AppCommands"/> has accepted.</summary>
    private static string Describe(CurrentApp app) => $"the app {app.App.Name} in {app.Guest.DisplayName}";

    private static string DescribeAll(CurrentApp target, List<CurrentApp> dependents) =>
        $"{ListNames([target, .. dependents])} in {target.Guest.DisplayName} have restarted";

    private static string ListNames(List<CurrentApp> apps) =>
        NameList.Format(apps.ConvertAll(app => AppText.GetDisplayName(app.App.Name)), MaxNames);

    private async Task<List<CurrentApp>> ReadAgainAsync(CurrentApp target, GuestHandle handle, CancellationToken token)
    {
        await refresher.RefreshAsync(handle, token);
        return await ListAppsAsync(target, token);
    }

    private async Task<List<CurrentApp>> ListAppsAsync(CurrentApp target, CancellationToken token) =>
        [.. (await reader.ReadAsync([target.Cluster], target.Guest.Vmid, token)).SelectMany(guest => guest.Apps)];

    /// <summary>systemctl only says that the job failed. Viewers see an action's error, so it quotes the log only if they may read that.</summary>
    private async Task<string?> FindCauseAsync(
        GuestHandle handle,
        CurrentApp target,
        CancellationToken cancellationToken
    )
    {
        const int LogLines = 30;
        if (target.App.Kind is not AppKind.Systemd || !settings.Get(target.Cluster.Key).AllowsLogs(Role.Viewer))
        {
            return null;
        }

        var log = await shell.RunAsync(
            handle,
            AppCommands.ReadLogs(target.App, LogLines),
            RestartTimeout,
            cancellationToken
        );
        return log.ExitCode is 0 && AppLogLines.FindLastError(log.Output.Split('\n')) is { } line
            ? LogText.Show(AppLogLines.RemovePrefix(line))
            : null;
    }
}

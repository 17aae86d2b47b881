using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Lists the changes of an upgrade, without the packages that its options leave out. Changes nothing.</summary>
internal static class UpgradeSelector
{
    /// <exception cref="WrongStateException">apt could not simulate the upgrade.</exception>
    public static async Task<PendingUpgrade> ListAsync(
        AptHost host,
        UpgradeOptions options,
        IReadOnlyList<AptSource> skipped,
        CancellationToken cancellationToken
    )
    {
        var arguments = AptCommands.GetUpgradeArguments(options.AllowRemoval, null);
        var results = await host.QueryAllAsync(
            [AptCommands.Simulate(arguments), AptCommands.ReadPolicy(), AptCommands.ReadOsRelease],
            cancellationToken
        );
        var all = AptOutput.ParseSimulation(GetOutput(host, results[0]));
        var osRelease = results[2].Output;
        var otherReleases = AptPolicy.FindOtherReleases(
            osRelease,
            AptPolicy.ParseRepositories(GetOutput(host, results[1]))
        );
        var warning = AptPolicy.DescribeOtherReleases(host.DisplayName, osRelease, otherReleases);
        List<string> notes = [];
        if (skipped.Count > 0)
        {
            notes.Add($"Skipped repositories that could not be refreshed: {FailedRepositories.Describe(skipped)}.");
        }

        all = all with { Arguments = arguments, Notes = notes, ReleaseWarnings = warning is null ? [] : [warning] };
        var upgrades = all.Steps.Where(s => s.Before is not null && s.After is not null).ToList();
        if (all.Steps.Count == 0 || (!options.SecurityOnly && skipped.Count == 0 && warning is null))
        {
            return all;
        }

        var policy = await host.QueryAsync(AptCommands.ReadPolicy(upgrades.Select(s => s.Package)), cancellationToken);
        var candidates = AptPolicy.ParseCandidates(GetOutput(host, policy));
        var selection = upgrades.Where(IsSelected).Select(s => s.Package).ToList();
        var pending =
            selection.Count == upgrades.Count && !options.SecurityOnly
                ? all
                : await SelectAsync(host, all, options, selection, cancellationToken);
        var leftOut = upgrades.Count(upgrade => pending.Steps.All(s => s.Package != upgrade.Package));
        if (leftOut > 0)
        {
            pending = pending with { Notes = [.. notes, $"Left out {Plural.Format(leftOut, "other update")}."] };
        }

        return pending with
        {
            ChangesRelease = pending.Steps.Any(step =>
                candidates.TryGetValue(step.Package, out var candidate)
                && IsOnlyFrom(candidate, otherReleases.Select(r => r.Source))
            ),
        };

        bool IsSelected(PackageStep step)
        {
            var candidate = candidates.GetValueOrDefault(step.Package);
            var isSecurity = step.IsSecurity || candidate is { IncludesSecurityUpdate: true };
            return (isSecurity || !options.SecurityOnly) && (candidate is null || !IsOnlyFrom(candidate, skipped));
        }
    }

    /// <summary>Lists all available updates with a single command.</summary>
    /// <exception cref="WrongStateException">apt could not simulate the upgrade, or packages are half-configured.</exception>
    public static async Task<PendingUpgrade> ListAvailableAsync(AptHost host, CancellationToken cancellationToken)
    {
        var command = AptCommands.Simulate(AptCommands.GetUpgradeArguments(allowRemoval: true, null));
        var output = GetOutput(host, await host.QueryAsync(command, cancellationToken));
        return AptOutput.HasUnfinishedPackages(output)
            ? throw new WrongStateException(
                $"{host.DisplayName} has half-configured packages. Unless apt is running, run \"dpkg --configure -a\" on it."
            )
            : AptOutput.ParseSimulation(output);
    }

    /// <exception cref="WrongStateException">apt could not simulate the command.</exception>
    public static async Task<PendingUpgrade> SimulateAsync(
        AptHost host,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        AptOutput.ParseSimulation(
            GetOutput(host, await host.QueryAsync(AptCommands.Simulate(arguments), cancellationToken))
        );

    private static async Task<PendingUpgrade> SelectAsync(
        AptHost host,
        PendingUpgrade all,
        UpgradeOptions options,
        List<string> selection,
        CancellationToken cancellationToken
    )
    {
        if (selection.Count == 0)
        {
            return all with { Steps = [] };
        }

        var arguments = AptCommands.GetUpgradeArguments(options.AllowRemoval, selection);
        var selected = await SimulateAsync(host, arguments, cancellationToken);
        return all with { Steps = selected.Steps, Arguments = arguments };
    }

    private static bool IsOnlyFrom(AptCandidate candidate, IEnumerable<AptSource> sources) =>
        candidate.Sources.Count > 0 && !candidate.Sources.Except(sources).Any();

    private static string GetOutput(AptHost host, CommandResult result) =>
        result.ExitCode == 0
            ? result.Output
            : throw new WrongStateException(
                $"apt could not list the updates for {host.DisplayName}: {AptOutput.Tail(result)}"
            );
}

using System.Globalization;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The end of apt's output, and the error if apt failed or left packages half-configured.</summary>
internal sealed record AptResult(string Output, string? Error);

/// <summary>Runs apt unattended. Every tool that changes packages on a node or in a guest does it through this class.</summary>
internal sealed class AptRunner(AptLimits limits, TimeProvider time)
{
    private const int MaxListedPackages = 10;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    /// <summary>Jarvis waits this much longer than the host's time limit, so that it sees the host end the command.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(5);

    /// <summary>Lists the upgrade from the current package lists, for a plan.</summary>
    /// <exception cref="WrongStateException">Packages are half-configured, or apt cannot list the upgrade.</exception>
    public static async Task<PendingUpgrade> PreviewAsync(
        AptHost host,
        UpgradeOptions options,
        CancellationToken cancellationToken
    )
    {
        var states = ReadUnfinishedAsync(host, cancellationToken);
        var list = UpgradeSelector.ListAsync(host, options, [], cancellationToken);
        await Task.WhenAll(states, list);
        var unfinished = await states;
        var pending = await list;
        if (unfinished.Count == 0)
        {
            return pending;
        }

        // Not earlier, because the simulation itself looks like a running package manager.
        if (!await IsBusyAsync(host, cancellationToken))
        {
            throw new WrongStateException(DescribeUnfinished(host, unfinished));
        }

        // The run waits for the other package manager, but a plan without packages would never run.
        return pending.Steps.Count > 0 || options.Refresh
            ? pending
            : throw new WrongStateException(
                $"{host.DisplayName} has half-configured packages, and a package manager is running. Try again later."
            );
    }

    /// <summary>Waits for other package managers, refreshes the lists if requested, and lists the upgrade.</summary>
    /// <exception cref="WrongStateException">The upgrade must not run.</exception>
    /// <exception cref="ShellFailedException">The package lists could not be refreshed.</exception>
    public async Task<PendingUpgrade> PrepareAsync(
        AptHost host,
        UpgradeOptions options,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await RequireConfiguredAsync(host, run, cancellationToken);
        var skipped = options.Refresh
            ? await RefreshAsync(host, options.SkipFailedRepositories, run, cancellationToken)
            : [];
        var pending = await UpgradeSelector.ListAsync(host, options, skipped, cancellationToken);
        // Nobody sees the plan of a scheduled run.
        var acknowledged = run.Caller is Caller.Schedule ? [] : run.Plan?.Binds ?? [];
        return pending.ChangesRelease && pending.ReleaseWarnings.Except(acknowledged).FirstOrDefault() is { } warning
            ? throw new WrongStateException($"The updates include packages of another release. {warning}")
            : pending;
    }

    /// <summary>Refreshes the package lists, and returns the repositories that failed and can be skipped.</summary>
    /// <exception cref="ShellFailedException">The package lists could not be refreshed.</exception>
    public async Task<IReadOnlyList<AptSource>> RefreshAsync(
        AptHost host,
        bool skipThirdParty,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        run.Progress($"Refreshing the package lists of {host.DisplayName}.");
        var command = AptCommands.Change(
            AptCommands.RefreshArguments,
            host.UsesSudo,
            limits.Refresh,
            limits.DpkgLockWait
        );
        var result = await RetryWhileLockedAsync(
            host,
            () => host.RunAsync(command, limits.Refresh + GracePeriod, cancellationToken),
            run,
            cancellationToken
        );
        if (!FailedRepositories.IsFailure(result))
        {
            return [];
        }

        var problem = $"Cannot refresh the package lists of {host.DisplayName}";
        if (result.ExitCode is AptCommands.TimedOut)
        {
            throw new ShellFailedException(
                $"{problem}: apt did not finish within {Durations.FormatMinutes(limits.Refresh)}."
            );
        }

        var failed = FailedRepositories.Parse(result.Output + result.Errors);
        if (failed.Count == 0)
        {
            throw new ShellFailedException($"{problem}.{GetSudoAdvice(host, result)} Output: {AptOutput.Tail(result)}");
        }

        var repositories = AptPolicy.ParseRepositories(
            (await host.QueryAsync(AptCommands.ReadPolicy(), cancellationToken)).Output
        );
        var needed = failed.Where(source => !FailedRepositories.IsUnusedEnterprise(source, repositories)).ToList();
        var areThirdParty = needed.TrueForAll(source => FailedRepositories.IsThirdParty(source, repositories));
        if (needed.Count == 0 || (areThirdParty && skipThirdParty))
        {
            return failed;
        }

        var advice = areThirdParty
            ? "Fix or disable the repository, or update with the option to skip failed third-party repositories."
            : "Check the network and the repository settings.";
        throw new ShellFailedException(
            $"{problem}: {FailedRepositories.Describe(needed)} failed. {advice} Output: {AptOutput.Tail(result)}"
        );
    }

    /// <summary>Installs or upgrades packages, and confirms that all packages are configured afterwards.</summary>
    /// <exception cref="ShellFailedException">apt did not start, so no package was changed.</exception>
    /// <exception cref="OutcomeUnknownException">apt may still be running, or the packages' state is unknown.</exception>
    public async Task<AptResult> InstallAsync(
        AptHost host,
        IReadOnlyList<string> arguments,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var command = AptCommands.Change(arguments, host.UsesSudo, limits.Install, limits.DpkgLockWait);
        var result = await RetryWhileLockedAsync(
            host,
            () => host.RunDetachedAsync(command, limits.Install + GracePeriod, run, cancellationToken),
            run,
            cancellationToken
        );
        var output = AptOutput.Tail(result);
        IReadOnlyList<string> unfinished = [];
        try
        {
            unfinished = result.ExitCode is 0
                ? await WaitUntilConfiguredAsync(host, run, cancellationToken)
                : await ReadUnfinishedAsync(host, cancellationToken);
        }
        catch (Exception e) when (e is ShellFailedException or WrongStateException or OutcomeUnknownException)
        {
            if (result.ExitCode is 0)
            {
                throw new OutcomeUnknownException($"apt finished, but its result is not confirmed. {e.Message}", e);
            }
        }

        var state = unfinished.Count > 0 ? $" {DescribeUnfinished(host, unfinished)}" : "";
        var failure = result.ExitCode switch
        {
            0 when unfinished.Count == 0 => null,
            AptCommands.TimedOut =>
                $"apt was ended on {host.DisplayName} after {Durations.FormatMinutes(limits.Install)}.",
            AptCommands.RepeatedQuestion => $"apt was ended on {host.DisplayName}, because a package kept asking a "
                + $"question. {NodeSetupCommand.DescribeOutdated(host.DisplayName)}",
            var code => $"apt failed to finish {(arguments.Contains("purge") ? "on" : "upgrading")} {host.DisplayName} "
                + $"({code?.ToString(CultureInfo.InvariantCulture) ?? "terminated"}).{GetSudoAdvice(host, result)}",
        };
        return new(output, failure is null ? null : $"{failure}{state} Output: {output}");
    }

    /// <summary>Deletes the downloaded packages and apt's caches. This works on a file system without any free space.</summary>
    /// <exception cref="ShellFailedException">apt failed.</exception>
    public async Task ClearCacheAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        var command = AptCommands.Change(["clean"], host.UsesSudo, limits.Refresh, limits.DpkgLockWait);
        var result = await RetryWhileLockedAsync(
            host,
            () => host.RunAsync(command, limits.Refresh + GracePeriod, cancellationToken),
            run,
            cancellationToken
        );
        if (result.ExitCode is not 0)
        {
            throw new ShellFailedException(
                $"Cannot clear the package cache of {host.DisplayName}.{GetSudoAdvice(host, result)} Output: {AptOutput.Tail(result)}"
            );
        }
    }

    /// <summary>Removes packages in a state in which apt refuses to. Returns the error, or null.</summary>
    /// <exception cref="OutcomeUnknownException">dpkg may still be running.</exception>
    public async Task<string?> PurgeWithDpkgAsync(
        AptHost host,
        IReadOnlyList<string> packages,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var command = AptCommands.PurgeWithDpkg(packages, host.UsesSudo, limits.Install);
        var result = await RetryWhileLockedAsync(
            host,
            () => host.RunDetachedAsync(command, limits.Install + GracePeriod, run, cancellationToken),
            run,
            cancellationToken
        );
        return result.ExitCode is 0
            ? null
            : $"dpkg failed on {host.DisplayName}.{GetSudoAdvice(host, result)} Output: {AptOutput.Tail(result)}";
    }

    /// <summary>Waits for an upgrade whose end Jarvis did not see.</summary>
    /// <exception cref="WrongStateException">apt is still running.</exception>
    public async Task WaitForEarlierUpgradeAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        while (await IsBusyAsync(host, cancellationToken))
        {
            if (time.GetElapsedTime(startedAt) > limits.Install)
            {
                throw new WrongStateException(
                    $"apt is still running on {host.DisplayName} after {Durations.FormatMinutes(limits.Install)}."
                );
            }

            await WaitAsync(host, run, cancellationToken);
        }
    }

    /// <exception cref="WrongStateException">Packages are half-configured.</exception>
    public async Task RequireConfiguredAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        var unfinished = await WaitUntilConfiguredAsync(host, run, cancellationToken);
        if (unfinished.Count > 0)
        {
            throw new WrongStateException(DescribeUnfinished(host, unfinished));
        }
    }

    /// <summary>Returns the packages that stay unfinished although no package manager is working on them.</summary>
    private async Task<IReadOnlyList<string>> WaitUntilConfiguredAsync(
        AptHost host,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var wasIdle = false;
        while (true)
        {
            var unfinished = await ReadUnfinishedAsync(host, cancellationToken);
            if (unfinished.Count == 0)
            {
                return unfinished;
            }

            // unattended-upgrades starts dpkg several times, so one idle moment proves nothing.
            var isIdle = !await IsBusyAsync(host, cancellationToken);
            if (isIdle && wasIdle)
            {
                return unfinished;
            }

            if (!isIdle && time.GetElapsedTime(startedAt) > limits.LockWait)
            {
                throw new WrongStateException(DescribeLocked(host));
            }

            wasIdle = isIdle;
            await WaitAsync(host, run, cancellationToken);
        }
    }

    private async Task<CommandResult> RetryWhileLockedAsync(
        AptHost host,
        Func<Task<CommandResult>> attempt,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var result = await attempt();
            if (!AptOutput.IsLocked(result))
            {
                return result;
            }

            if (time.GetElapsedTime(startedAt) > limits.LockWait)
            {
                throw new ShellFailedException($"{DescribeLocked(host)} Output: {AptOutput.Tail(result)}");
            }

            await WaitAsync(host, run, cancellationToken);
        }
    }

    private Task WaitAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        run.Progress($"Waiting for another package manager on {host.DisplayName}.");
        return Task.Delay(PollInterval, time, cancellationToken);
    }

    /// <exception cref="WrongStateException">The state of the packages cannot be read.</exception>
    public static async Task<IReadOnlyList<string>> ReadUnfinishedAsync(
        AptHost host,
        CancellationToken cancellationToken
    )
    {
        var result = await host.QueryAsync(AptCommands.ListPackageStates, cancellationToken);
        return result.ExitCode == 0
            ? AptOutput.ParseUnfinishedPackages(result.Output)
            : throw new WrongStateException(
                $"Cannot read the state of the packages on {host.DisplayName}: {AptOutput.Tail(result)}"
            );
    }

    private static async Task<bool> IsBusyAsync(AptHost host, CancellationToken cancellationToken) =>
        (await host.QueryAsync(AptCommands.FindPackageManager, cancellationToken)).ExitCode == 0;

    private string DescribeLocked(AptHost host) =>
        $"Another package manager is still running on {host.DisplayName} after {Durations.FormatMinutes(limits.LockWait)}. "
        + "Try again when it has finished.";

    private static string DescribeUnfinished(AptHost host, IReadOnlyList<string> packages)
    {
        var more = packages.Count > MaxListedPackages ? $" and {packages.Count - MaxListedPackages} more" : "";
        return $"{host.DisplayName} has half-configured packages: {string.Join(", ", packages.Take(MaxListedPackages))}"
            + $"{more}. Run \"dpkg --configure -a\" and \"apt-get -f install\" on it.";
    }

    private static string GetSudoAdvice(AptHost host, CommandResult result) =>
        host.UsesSudo ? NodeSetupCommand.GetAdvice(host.DisplayName, result) : "";
}

using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// A package change. <c>Before</c> is null for a new package, and <c>After</c> is null for a removed one.
/// </summary>
public sealed record PackageStep(string Package, string? Before, string? After, bool IsSecurity);

/// <summary>
/// The result of an upgrade. <c>NeedsRestart</c> is null if it could not be determined. <c>LastWords</c> is the end of
/// apt's output.
/// </summary>
public sealed record UpgradeReport(
    string Cluster,
    string Where,
    IReadOnlyList<PackageStep> Packages,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<string> KeptBack,
    string? Kernel,
    string? NewestKernel,
    bool? NeedsRestart,
    string LastWords
)
{
    /// <summary>Warnings, and the repositories and updates that were left out.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The services that were restarted, and those that still use replaced files.</summary>
    public IReadOnlyList<string> RestartNotes { get; init; } = [];

    /// <summary>Whether the node may lack updates of Proxmox VE because of its repositories. The notes say why.</summary>
    public bool Incomplete { get; init; }

    internal string Describe(bool willReboot)
    {
        var count = Packages.Count + NotShown;
        var summary =
            count == 0 && !Incomplete
                ? "There were no updates to install."
                : $"Updated {Plural.Format(count, "package")}.";
        var keptBack = KeptBack.Count > 0 ? $" Kept back: {string.Join(", ", KeptBack)}." : "";
        return string.Join(' ', [summary + keptBack, .. Notes, .. willReboot ? [] : RestartNotes]);
    }
}

/// <summary>Plans and runs the upgrades of nodes over SSH.</summary>
internal sealed class PackageUpgrader(
    NodeShellService shellService,
    TargetResolver resolver,
    AptRunner apt,
    UpgradeHistory history
)
{
    private const int MaxPackagesInView = 5;
    private const int MaxListedPackages = 200;

    /// <summary>
    /// A node cannot run guests without these packages. apt removes them if its repositories are inconsistent.
    /// </summary>
    private static readonly string[] EssentialPackages =
    [
        "proxmox-ve",
        "pve-manager",
        "pve-cluster",
        "qemu-server",
        "pve-container",
        "corosync",
    ];

    private const string StatusScript = """
        echo "runs $(uname -r)"; ls -1v /boot 2>/dev/null | sed -n 's/^vmlinuz-/has /p'
        [ ! -s /etc/kernel/proxmox-boot-pin ] || echo "has $(cat /etc/kernel/proxmox-boot-pin)"
        [ ! -e /run/reboot-required ] || echo asks; apt-mark showhold | sed 's/^/held /'
        """;

    /// <summary>Returns a node, or one of its containers.</summary>
    /// <exception cref="WrongStateException">apt cannot run on the node with the current setup.</exception>
    public SshAptHost GetHost(NodeShell shell, GuestHandle? container = null) =>
        shellService.GetUpgradeBlocker(shell.Cluster, shell.Node) is { } blocker
            ? throw new WrongStateException($"Cannot upgrade packages on {shell.Node}. {blocker.Reason}")
            {
                Cause = blocker.Cause,
            }
            : new(shellService, shell, container);

    /// <summary>Simulates the upgrade from the current package lists and checks that it is safe.</summary>
    /// <exception cref="WrongStateException">
    /// The simulation failed, packages are half-configured, or apt would remove an essential package.
    /// </exception>
    public async Task<PendingUpgrade> CheckAsync(
        SshAptHost host,
        UpgradeOptions options,
        CancellationToken cancellationToken
    )
    {
        var preview = AptRunner.PreviewAsync(host, options, cancellationToken);
        var repositoryProblem = FindRepositoryProblemAsync(host, cancellationToken);
        await Task.WhenAll(preview, repositoryProblem);
        var pending = await preview;
        RequireEssentialPackages(host, pending);
        return pending with { RepositoryProblem = await repositoryProblem };
    }

    /// <exception cref="WrongStateException">There is nothing to upgrade, or the upgrade is not safe.</exception>
    public async Task<Plan> PlanAsync(SshAptHost host, UpgradeOptions options, CancellationToken cancellationToken)
    {
        var pending = await CheckAsync(host, options, cancellationToken);
        if (pending.Steps.Count == 0 && !options.Refresh)
        {
            var problem = options.SecurityOnly ? "no security updates" : "nothing to upgrade";
            throw new WrongStateException(
                pending.RepositoryProblem
                    ?? $"{host.DisplayName} has {problem}. Refresh its package lists to check for new updates."
            );
        }

        return new()
        {
            Summary =
                $"Update {(pending.Steps.Count == 1 ? "1 package" : $"{pending.Steps.Count} packages")} on "
                + $"{host.DisplayName}{(pending.SecurityCount > 0 ? $", including {pending.SecurityCount} for security" : "")}.",
            Changes = GetChanges(pending),
            WarningDetails = GetWarnings(pending, options),
            Duration = "a few minutes",
            Binds = pending.Binds,
        };
    }

    public static IReadOnlyList<Change> GetChanges(PendingUpgrade? pending) =>
        [
            .. (pending?.Steps ?? [])
                .Take(MaxListedPackages)
                .Select(s => new Change(s.Package, s.Before, s.After ?? "removed")
                {
                    IsDetail = s.After is not null && pending!.Steps.Count > MaxPackagesInView,
                }),
        ];

    public static IReadOnlyList<PlanWarning> GetWarnings(PendingUpgrade? pending, UpgradeOptions options)
    {
        if (pending is null)
        {
            return [];
        }

        List<PlanWarning> warnings = [.. WarnOfRepository(pending), .. pending.ReleaseWarnings, .. options.Describe()];
        if (options.SecurityOnly)
        {
            warnings.Add("Proxmox does not mark security updates, so its own packages and its kernel are left out.");
        }

        if (options.Refresh)
        {
            warnings.Add(
                "The package lists are refreshed first, so more packages may be installed than are listed here. "
                    + "The upgrade stops if apt would remove a package that is not listed."
            );
        }

        if (pending.Steps.Count == 0)
        {
            return warnings;
        }

        warnings.AddRange(pending.Removed.Select(s => new PlanWarning($"{s.Package} will be removed.")));
        if (pending.Steps.Count > MaxListedPackages)
        {
            warnings.Add(
                PlanWarning.Note($"{pending.Steps.Count - MaxListedPackages} more packages are not listed here.")
            );
        }

        if (pending.KeptBack.Count > 0)
        {
            warnings.Add(PlanWarning.Note($"These packages will be kept back: {string.Join(", ", pending.KeptBack)}."));
        }

        if (pending.IncludesKernel)
        {
            warnings.Add(PlanWarning.Note("The new kernel will take effect after the next reboot."));
        }

        warnings.Add(
            "Services that use these packages may restart. The upgrade cannot be cancelled once it has started."
        );
        return warnings;
    }

    public static IEnumerable<PlanWarning> WarnOfRepository(PendingUpgrade? pending) =>
        pending?.RepositoryProblem is { } problem ? [PlanWarning.Omission(problem)] : [];

    /// <summary>Keeps the run from counting as verified if the node may lack updates.</summary>
    public static void ReportIfIncomplete(SshAptHost host, PendingUpgrade pending, ToolRun run)
    {
        if (pending.RepositoryProblem is not null)
        {
            run.Report(
                Verification.Unverifiable(
                    $"{host.TargetName} may lack updates of Proxmox VE, because of its repositories"
                )
            );
        }
    }

    /// <summary>Lists the upgrade as it is at run time, and checks it against the approved plan.</summary>
    /// <exception cref="WrongStateException">The upgrade is not safe, or exceeds the plan.</exception>
    /// <exception cref="ShellFailedException">The package lists could not be refreshed.</exception>
    public async Task<PendingUpgrade> PrepareAsync(
        SshAptHost host,
        UpgradeOptions options,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var pending = await apt.PrepareAsync(host, options, run, cancellationToken);
        RequireEssentialPackages(host, pending);
        // A refresh often brings a new package, such as a kernel, and the plan has said so.
        var bound = new PendingUpgrade(options.Refresh ? [.. pending.Removed] : pending.Steps, []);
        if (bound.Binds.Except(run.Plan?.Binds ?? []).ToList() is [_, ..] unplanned)
        {
            throw new WrongStateException(
                $"Did not upgrade {host.DisplayName}: apt would make changes that were not in the plan: "
                    + $"{string.Join(", ", unplanned)}. Request the upgrade again."
            );
        }

        return pending with
        {
            RepositoryProblem = await FindRepositoryProblemAsync(host, cancellationToken),
        };
    }

    /// <summary>Prepares and installs the upgrade.</summary>
    public async Task<UpgradeReport> RunAsync(
        SshAptHost host,
        UpgradeOptions options,
        ToolRun run,
        CancellationToken cancellationToken
    ) => await InstallAsync(host, await PrepareAsync(host, options, run, cancellationToken), run, cancellationToken);

    /// <summary>Installs a prepared upgrade and checks what needs a restart.</summary>
    /// <exception cref="ShellFailedException">apt failed. The message includes its output.</exception>
    /// <exception cref="OutcomeUnknownException">The upgrade is still running and is no longer tracked.</exception>
    public async Task<UpgradeReport> InstallAsync(
        SshAptHost host,
        PendingUpgrade pending,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var result = new AptResult("", null);
        var restarts = new ServiceRestarts([], [], null);
        if (pending.Steps.Count > 0)
        {
            result = await InstallAndVerifyAsync(host, pending, run, cancellationToken);
            restarts = new([], await OutdatedServices.FindAsync(host, cancellationToken), null);
        }

        ReportIfIncomplete(host, pending, run);
        var statusOutput = await ReadStatusAsync(host, cancellationToken);
        var status = (statusOutput ?? "")
            .Split('\n')
            .Select(l => l.Split(' ', 2))
            .Where(l => l.Length > 0)
            .ToLookup(l => l[0], l => l[^1]);
        var kernel = status["runs"].FirstOrDefault();
        // Compare only kernels of the same flavor: a node may have Debian's kernel installed beside the Proxmox one.
        var newest = status["has"].LastOrDefault(k => k.Split('-')[^1] == kernel?.Split('-')[^1]);
        // A replaced library alone does not justify the reboot of a node.
        var isOutdated = newest is not null && newest != kernel;
        return new(
            host.Shell.Cluster.Key,
            host.DisplayName,
            [.. pending.Steps.Take(MaxListedPackages)],
            Math.Max(0, pending.Steps.Count - MaxListedPackages),
            [.. pending.KeptBack.Union(status["held"])],
            kernel,
            newest,
            statusOutput is null ? null : status.Contains("asks") || isOutdated,
            result.Output
        )
        {
            Incomplete = pending.RepositoryProblem is not null,
            Notes = [.. pending.Remarks],
            RestartNotes = [.. restarts.Describe()],
        };
    }

    private async Task<string?> FindRepositoryProblemAsync(SshAptHost host, CancellationToken cancellationToken)
    {
        var client = resolver.GetClient(host.Shell.Cluster);
        return await NodeRepositories.FindProblemAsync(client, host.Shell.Node, cancellationToken) is { } problem
            ? $"{host.TargetName} may not get the updates of Proxmox VE. {problem}"
            : null;
    }

    private async Task<AptResult> InstallAndVerifyAsync(
        SshAptHost host,
        PendingUpgrade pending,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var succeeded = false;
        try
        {
            var result = await apt.InstallAsync(host, pending.Arguments, run, cancellationToken);
            await shellService.RefreshAsync(host.Shell);
            if (result.Error is not null)
            {
                throw new ShellFailedException(result.Error);
            }

            await run.RequireAsync(async token =>
                PackageReadBacks.CheckUpgraded(
                    host.DisplayName,
                    pending,
                    await UpgradeSelector.SimulateAsync(host, pending.Arguments, token)
                )
            );
            succeeded = true;
            return result;
        }
        finally
        {
            history.Record(host, pending, succeeded, run);
        }
    }

    private static void RequireEssentialPackages(AptHost host, PendingUpgrade pending)
    {
        if (pending.Removed.Select(s => s.Package).Intersect(EssentialPackages).ToList() is [_, ..] essential)
        {
            throw new WrongStateException(
                $"Cannot upgrade {host.DisplayName}: apt would remove {string.Join(", ", essential)}, which means that "
                    + $"its repositories are inconsistent."
            );
        }
    }

    /// <summary>Returns null if the status cannot be read, which does not fail the upgrade.</summary>
    private static async Task<string?> ReadStatusAsync(AptHost host, CancellationToken cancellationToken)
    {
        try
        {
            var result = await host.QueryAsync(["sh", "-c", StatusScript], cancellationToken);
            return result.ExitCode == 0 ? result.Output : null;
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            return null;
        }
    }
}

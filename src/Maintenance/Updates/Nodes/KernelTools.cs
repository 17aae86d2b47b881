using System.ComponentModel;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The packages that were removed, and the kernels that are still installed.</summary>
public sealed record KernelRemovalReport(
    string Cluster,
    string Node,
    IReadOnlyList<string> Removed,
    IReadOnlyList<string> Kept
);

/// <summary>The tool that removes a node's old kernels.</summary>
internal sealed class KernelTools(NodeShellService shellService, AptRunner apt)
{
    private const string FinishBind = "finish the interrupted upgrade";

    private static readonly string Script = EmbeddedText.Read(typeof(KernelTools), "list-kernels.sh");

    [Tool(Tier.Orange, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 10_800, NeedsPlan = true)]
    [Description(
        "Removes a node's old kernels. Keeps the running one, the two newest, "
            + "the newest of the previous series, pinned ones, and those that a meta-package needs."
    )]
    [Examples(
        "remove the old kernels on {node}",
        "clean up unused kernels of {node}",
        "purge old kernel packages from {node}",
        "free the boot partition of {node}"
    )]
    [ReadBack("the installed kernels and their files in /boot")]
    [Phrase("remove the old kernels of {node}")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<KernelRemovalReport>> RemoveOldKernelsAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var removal = await FindRemovalAsync(shell, cancellationToken);
        var old = removal.Kernels.Old.ToList();
        List<PlanWarning> warnings = [];
        if (removal.Unfinished.Count > 0)
        {
            warnings.Add(
                $"An interrupted upgrade left {Plural.Format(removal.Unfinished.Count, "package")} unfinished. "
                    + "It will be finished after the removal, which can install missing packages and restart services."
            );
        }

        if (removal.Kernels.IsRootFull)
        {
            warnings.Add(
                PlanWarning.Note("The root file system is full, so apt's downloaded packages will be deleted first.")
            );
        }

        var plan = new Plan
        {
            Summary =
                $"Remove {Plural.Format(old.Count, "old kernel")} from {shell.Node}, which frees about {Sizes.Format(old.Sum(package => package.Bytes))}.",
            Changes = [.. old.Select(package => new Change(package.Name, Sizes.Format(package.Bytes), "removed"))],
            WarningDetails = [.. warnings, PlanWarning.Note(DescribeKept(removal.Kernels))],
            Binds = removal.Binds,
        };
        return new(plan, (run, cancellationToken) => RemoveAndVerifyAsync(shell, removal, run, cancellationToken));
    }

    /// <summary>Returns the error, or null.</summary>
    private async Task<string?> RemoveAsync(
        SshAptHost host,
        KernelRemoval removal,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (removal.Kernels.IsRootFull)
        {
            await apt.ClearCacheAsync(host, run, cancellationToken);
        }

        // apt configures the unfinished packages after the removal.
        if (!removal.NeedsDpkg)
        {
            return (await apt.InstallAsync(host, GetArguments(removal.Names), run, cancellationToken)).Error;
        }

        var error = await apt.PurgeWithDpkgAsync(host, removal.Names, run, cancellationToken);
        if (error is not null || removal.Unfinished.Count == 0)
        {
            return error;
        }

        var finished = await apt.InstallAsync(host, AptCommands.FinishArguments, run, cancellationToken);
        return finished.Error is null
            ? null
            : $"The old kernels were removed, but the upgrade is unfinished. {finished.Error}";
    }

    private static string[] GetArguments(IEnumerable<string> names) =>
        ["-o", "APT::Get::AutomaticRemove=false", "purge", .. names];

    private static Verification CheckRemoved(string node, InstalledKernels before, InstalledKernels after)
    {
        if (before.Old.FirstOrDefault(old => after.Packages.Any(package => package.Name == old.Name)) is { } remaining)
        {
            return Verification.Contradicted($"{remaining.Name} is still installed on {node}");
        }

        return before.Kept.FirstOrDefault(package => !after.CanBoot(package)) is { } broken
            ? Verification.Contradicted(
                $"the image or the initrd of kernel {broken.Release} is missing on {node}, so do not reboot it"
            )
            : Verification.Verified(
                $"the old kernels are gone from {node}, and each remaining kernel has its image and initrd"
            );
    }

    private async Task<InstalledKernels> ReadAsync(NodeShell shell, CancellationToken cancellationToken)
    {
        var result = await shellService.RunAsync(shell, new("sh", "-s") { Input = Script }, cancellationToken);
        return (result.BytesLeftOut == 0 ? InstalledKernels.Parse(result.Output) : null)
            ?? throw new WrongStateException(
                $"Cannot list the kernels of {shell.Node}: {NodeShellService.Tail(result.Errors.Trim())}"
            );
    }

    /// <exception cref="WrongStateException">No kernel can be removed, or apt would change more than the old kernels.</exception>
    private async Task<KernelRemoval> FindRemovalAsync(NodeShell shell, CancellationToken cancellationToken)
    {
        var kernels = await ReadAsync(shell, cancellationToken);
        if (kernels.UnreadableFile is { } file)
        {
            throw new WrongStateException(
                $"Cannot tell whether a kernel of {shell.Node} is pinned: {file} is not readable."
            );
        }

        List<string> names = [.. kernels.Old.Select(package => package.Name)];
        if (names.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{shell.Node} has no old kernels. {DescribeKept(kernels)}");
        }

        var host = new SshAptHost(shellService, shell);
        var simulating = host.QueryAsync(AptCommands.Simulate(GetArguments(names)), cancellationToken);
        var readingStates = AptRunner.ReadUnfinishedAsync(host, cancellationToken);
        await Task.WhenAll(simulating, readingStates);
        var simulation = await simulating;
        var needsDpkg = simulation.ExitCode != 0 || kernels.WasInterrupted;
        var removal = new KernelRemoval(kernels, names, [.. (await readingStates).Except(names)], needsDpkg);
        if (needsDpkg)
        {
            await RequireDpkgRuleAsync(host, cancellationToken);
            return removal;
        }

        var others = AptOutput
            .ParseSimulation(simulation.Output)
            .Steps.Select(step => step.Package)
            .Except(names)
            .ToList();
        return others.Count == 0
            ? removal
            : throw new WrongStateException(
                $"Cannot remove the old kernels of {shell.Node}: apt would also change {PlanText.FormatList(others)}."
            );
    }

    /// <exception cref="WrongStateException">sudo would refuse to run dpkg.</exception>
    private static async Task RequireDpkgRuleAsync(SshAptHost host, CancellationToken cancellationToken)
    {
        if (!host.UsesSudo)
        {
            return;
        }

        var rules = await host.QueryAsync(NodeSetupCommand.ListRules, cancellationToken);
        if (!NodeSetupCommand.AllowsDpkgPurge(rules.Output))
        {
            throw new WrongStateException(NodeSetupCommand.DescribeOutdated(host.DisplayName));
        }
    }

    private static string DescribeKept(InstalledKernels kernels) =>
        kernels.Kept.Any()
            ? $"Keeps {string.Join(", ", kernels.Kept.Select(package => $"{package.Release} ({package.KeptBecause})"))}."
            : "";

    private async Task<KernelRemovalReport> RemoveAndVerifyAsync(
        NodeShell shell,
        KernelRemoval removal,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (await RemoveAsync(new SshAptHost(shellService, shell), removal, run, cancellationToken) is { } error)
        {
            var advice = error.Contains("No space left on device", StringComparison.Ordinal)
                ? " A file system is still full. Free space on / and /boot, and try again."
                : "";
            throw new ShellFailedException($"Do not reboot {shell.Node} yet.{advice} {error}");
        }

        var before = removal.Kernels;
        await run.VerifyAsync(async token => CheckRemoved(shell.Node, before, await ReadAsync(shell, token)));
        await shellService.RefreshAsync(shell);
        return new(shell.Cluster.Key, shell.Node, removal.Names, [.. before.Kept.Select(package => package.Release)]);
    }

    /// <param name="Kernels">The installed kernels.</param>
    /// <param name="Names">The packages to remove.</param>
    /// <param name="Unfinished">The other packages that an interrupted upgrade has left unconfigured.</param>
    /// <param name="NeedsDpkg">Whether apt refuses every removal, as it does while a dependency is unmet.</param>
    private sealed record KernelRemoval(
        InstalledKernels Kernels,
        List<string> Names,
        List<string> Unfinished,
        bool NeedsDpkg
    )
    {
        public List<string> Binds => Unfinished.Count == 0 ? Names : [.. Names, FinishBind];
    }
}

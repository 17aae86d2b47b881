using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Upkeep;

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
    private static readonly string Script = EmbeddedText.Read(typeof(KernelTools), "list-kernels.sh");

    [Tool(
        Tier.Orange,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = 10_800,
        Plan = nameof(PlanRemoveOldKernelsAsync),
        Outline = nameof(OutlineRemoveOldKernels)
    )]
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
    public async Task<KernelRemovalReport> RemoveOldKernelsAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var before = await ReadRemovableAsync(shell, cancellationToken);
        List<string> names = [.. before.Old.Select(package => package.Name)];
        if (!names.SequenceEqual(run.Plan?.Binds ?? []))
        {
            throw new WrongStateException(
                $"The kernels of {shell.Node} have changed since the plan. Nothing was removed."
            );
        }

        // Half-configured packages are no obstacle: a full boot partition causes them, and apt configures them afterwards.
        var result = await apt.InstallAsync(
            new SshAptHost(shellService, shell),
            GetArguments(names),
            run,
            cancellationToken
        );
        if (result.Error is not null)
        {
            throw new ShellFailedException($"Do not reboot {shell.Node} yet. {result.Error}");
        }

        await run.VerifyAsync(async token => CheckRemoved(shell.Node, before, await ReadAsync(shell, token)));
        await shellService.RefreshAsync(shell);
        return new(shell.Cluster.Key, shell.Node, names, [.. before.Kept.Select(package => package.Release)]);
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

    private static StepOutline OutlineRemoveOldKernels() => new() { NeedsPlan = true };

    private async Task<InstalledKernels> ReadAsync(NodeShell shell, CancellationToken cancellationToken)
    {
        var result = await shellService.RunAsync(shell, new("sh", "-s") { Input = Script }, cancellationToken);
        return (result.BytesLeftOut == 0 ? InstalledKernels.Parse(result.Output) : null)
            ?? throw new WrongStateException(
                $"Cannot list the kernels of {shell.Node}: {NodeShellService.Tail(result.Errors.Trim())}"
            );
    }

    /// <exception cref="WrongStateException">No kernel can be removed, or apt would change more than the old kernels.</exception>
    private async Task<InstalledKernels> ReadRemovableAsync(NodeShell shell, CancellationToken cancellationToken)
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

        var simulation = await new SshAptHost(shellService, shell).QueryAsync(
            AptCommands.Simulate(GetArguments(names)),
            cancellationToken
        );
        if (simulation.ExitCode != 0)
        {
            throw new WrongStateException(
                $"apt cannot remove the old kernels of {shell.Node}: {AptOutput.Tail(simulation)}"
            );
        }

        var others = AptOutput
            .ParseSimulation(simulation.Output)
            .Steps.Select(step => step.Package)
            .Except(names)
            .ToList();
        return others.Count == 0
            ? kernels
            : throw new WrongStateException(
                $"Cannot remove the old kernels of {shell.Node}: apt would also change {PlanText.FormatList(others)}."
            );
    }

    private static string DescribeKept(InstalledKernels kernels) =>
        kernels.Kept.Any()
            ? $"Keeps {string.Join(", ", kernels.Kept.Select(package => $"{package.Release} ({package.KeptBecause})"))}."
            : "";

    private async Task<Plan> PlanRemoveOldKernelsAsync(
        NodeName node,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var kernels = await ReadRemovableAsync(shell, cancellationToken);
        var old = kernels.Old.ToList();
        return new()
        {
            Summary =
                $"Remove {Plural.Format(old.Count, "old kernel")} from {shell.Node}, which frees about {Sizes.Format(old.Sum(package => package.Bytes))}.",
            Changes = [.. old.Select(package => new Change(package.Name, Sizes.Format(package.Bytes), "removed"))],
            WarningDetails = [PlanWarning.Note(DescribeKept(kernels))],
            Binds = [.. old.Select(package => package.Name)],
        };
    }
}

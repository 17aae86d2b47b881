using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>A failure or warning of the checker, in its own words and explained.</summary>
public sealed record UpgradeFinding(string Message, string Cause, string NextStep);

/// <summary>The result of Proxmox's checker. A node is ready if no check has failed.</summary>
public sealed record UpgradeReadiness(
    string Cluster,
    string Node,
    [Unit(UnitKind.Identifier)] int TargetVersion,
    bool IsReady,
    [Unit(UnitKind.Count)] int Passed,
    IReadOnlyList<UpgradeFinding> Failures,
    IReadOnlyList<UpgradeFinding> Warnings,
    string Guide
);

/// <summary>The tool that runs Proxmox's checker for the next major version. Jarvis never runs the upgrade.</summary>
internal sealed class UpgradeReadinessTools(
    TargetResolver resolver,
    NodeShellService shellService,
    ErrorCatalog catalog
)
{
    [Limit("Failures, and warnings, that the upgrade readiness check lists")]
    private const int MaxFindings = 50;
    private const int MaxMessageLength = 600;

    [Limit("Time for the upgrade readiness check")]
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    [
        Tool(Tier.Yellow, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 300),
        Description(
            "Runs Proxmox's checker for the next major version on a node, such as pve8to9, and explains each failure. Does not upgrade."
        )
    ]
    [Examples(
        "check whether {node} is ready for the major upgrade",
        "run pve8to9 on {node}",
        "check the upgrade readiness of {node}",
        "test {node} for the move to Proxmox VE 9"
    )]
    [ChangesNothing]
    [Phrase("check {node} for the next major version")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Foreground)]
    [Headline(
        "{?isReady}{node} is ready for Proxmox VE {targetVersion}[, with {warnings#warning}].",
        "{node} is not ready for Proxmox VE {targetVersion}[: {failures#check} failed]."
    )]
    [ShowTable("failures", "Failure: message | cause | nextStep")]
    [ShowTable("warnings", "Warning: message | cause | nextStep")]
    [ShowFacts("Upgrade guide: guide")]
    public async Task<Planned<UpgradeReadiness>> CheckUpgradeReadinessAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var version = (
            await NodeRelease.GetAsync(resolver.GetClient(shell.Cluster), shell.Node, cancellationToken)
        )?.Major
            ?? throw new WrongStateException($"The Proxmox VE version of {shell.Node} is unknown.");
        var program = $"pve{version}to{version + 1}";
        var lookup = await shellService.RunAsync(
            shell,
            new("sh", "-c", "command -v \"$0\"", program),
            cancellationToken
        );
        if (lookup.ExitCode != 0)
        {
            throw new WrongStateException(
                $"{shell.Node} has no {program}. It comes with the last updates of Proxmox VE {version}, once version {version + 1} exists."
            );
        }

        var headline = $"Run {program} --full on {shell.Node}";
        var plan = new Plan { Summary = $"{headline}. It does not start the upgrade.", Headline = headline };
        return new(plan, (_, cancellationToken) => RunCheckerAsync(shell, program, version, cancellationToken));
    }

    private UpgradeFinding Explain(string message)
    {
        var known = catalog.ExplainTask(LogScopes.MajorUpgrade, [message]);
        return new(
            ShortText.Cut(message, MaxMessageLength),
            known?.Cause ?? "Jarvis does not know this message of the checker.",
            known?.NextStep ?? "Look it up in Proxmox's upgrade guide, then run the check again."
        );
    }

    private async Task<UpgradeReadiness> RunCheckerAsync(
        NodeShell shell,
        string program,
        int version,
        CancellationToken cancellationToken
    )
    {
        var result = await shellService.RunAsync(
            shell,
            new(program, "--full") { AsRoot = true, Timeout = Timeout },
            cancellationToken
        );
        var checklist = UpgradeChecklist.Parse(result.Output)
            ?? throw new ShellFailedException(
                $"{program} did not finish on {shell.Node}.{NodeSetupCommand.GetAdvice(shell.Node, result)} "
                    + $"Output: {NodeShellService.Tail((result.Output + result.Errors).Trim())}"
            );
        var findings = checklist.Findings.ToLookup(finding => finding.IsFailure, finding => finding.Message);
        return new(
            shell.Cluster.Key,
            shell.Node,
            version + 1,
            !findings.Contains(true),
            checklist.Passed,
            [.. findings[true].Take(MaxFindings).Select(Explain)],
            [.. findings[false].Take(MaxFindings).Select(Explain)],
            $"https://pve.proxmox.com/wiki/Upgrade_from_{version}_to_{version + 1}"
        );
    }
}

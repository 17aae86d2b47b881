using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;

namespace Jarvis.Server.Tools;

/// <summary>What apt did, and the end of what it said.</summary>
public sealed record PackageReport(string Cluster, string Node, IReadOnlyList<string> Installed, string LastWords);

/// <summary>Installs packages on nodes, and has them look for updates.</summary>
internal sealed class PackageTools(Reach reach, Tasks tasks, Shells shells)
{
    private static readonly string[] Install =
    [
        "apt-get",
        "-y",
        "--no-remove",
        "-o",
        "Dpkg::Options::=--force-confdef",
        "-o",
        "Dpkg::Options::=--force-confold",
        "install",
    ];

    [
        Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 900, Plan = nameof(PlanRefreshUpdates)),
        Description("Has a node look for updates of its packages; get_updates then lists them.")
    ]
    public Task<TaskReport> RefreshUpdatesAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (at, view) = reach.Node(node, cluster);
        var client = reach.Client(at);
        return tasks.RunAsync(
            at,
            client,
            $"The look for updates of {view.Name}",
            async stop => await client.RefreshUpdatesAsync(view.Name, stop),
            run,
            cancellationToken
        );
    }

    [Tool(Tier.Orange, Outside = true, TimeoutSeconds = 1900, Plan = nameof(PlanInstallPackageAsync))]
    [Description(
        "Installs Debian packages on a node, or their newest versions. Nothing is removed for them, and settings that were changed stay."
    )]
    public async Task<PackageReport> InstallPackageAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Length(1, 20)] PackageName[] packages,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shells.Of(node, cluster);
        var done = await shells.DoAsync(
            shell,
            new([.. Install, .. packages.Select(p => p.Value)]) { AsRoot = true, Timeout = TimeSpan.FromMinutes(30) },
            cancellationToken
        );
        return new(shell.Cluster.Key, shell.Node, [.. packages.Select(p => p.Value)], Shells.Last(done.Output));
    }

    private Plan PlanRefreshUpdates(NodeName node, ClusterKey? cluster) =>
        new() { Summary = $"{reach.Node(node, cluster).Node.Name} reads the lists of its package sources." };

    private async Task<Plan> PlanInstallPackageAsync(
        NodeName node,
        PackageName[] packages,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var shell = shells.Of(node, cluster);
        var names = string.Join(", ", packages.Select(p => p.Value));
        var dry = await shells.RunAsync(
            shell,
            new([.. Install, "--simulate", .. packages.Select(p => p.Value)]),
            cancellationToken
        );
        if (dry.ExitCode != 0)
        {
            throw new WrongStateException(
                $"apt cannot install {names} on {shell.Node}: {Shells.Last(dry.Errors.Trim())}"
            );
        }

        // Inst NAME [OLD] (NEW SOURCE …)
        var steps = dry
            .Output.Split('\n')
            .Where(line => line.StartsWith("Inst ", StringComparison.Ordinal))
            .Select(line => line.Split(' '))
            .Where(parts => parts.Length > 2)
            .ToList();
        return new()
        {
            Summary =
                steps.Count == 0
                    ? $"{names} on {shell.Node}: all is installed in its newest version already."
                    : $"{names} and what they need are installed on {shell.Node}.",
            Changes =
            [
                .. steps.Select(s => new Change(
                    s[1],
                    s[2][0] == '[' ? s[2].Trim('[', ']') : null,
                    s.FirstOrDefault(part => part.StartsWith('('))?.Trim('(', ')')
                )),
            ],
            Warnings = ["Services that use them may restart."],
        };
    }
}

using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Tools;

/// <summary>Takes a node through its maintenance, as one thing that is consented to once.</summary>
internal sealed class MaintainTools(
    Reach reach,
    Shells shells,
    Upgrading upgrading,
    EvacuateTools evacuations,
    RebootTools reboots,
    Tasks tasks
)
{
    private const int Day = 86_400;

    [Tool(Tier.Orange, Outside = true, TimeoutSeconds = Day, Plan = nameof(PlanMaintainNodeAsync))]
    [Description(
        "Takes a node through its maintenance: moves the guests that run on it to others, upgrades its packages, restarts it, and brings the guests back; those that cannot move go down with it and are started again. It stops at the first step that fails, and says what is where then."
    )]
    public async Task<MaintenanceReport> MaintainNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        ToolRun run,
        [Description("its packages")] bool upgrade = true,
        bool restart = true,
        [Description("where its guests go meanwhile; any that are online when left out"), MaxLength(50)]
            IReadOnlyList<NodeName>? targetNodes = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (at, _) = reach.Node(node, cluster);
        var leave = run
            .Targets.Where(t => t.State.Target.Kind is Kind.Guest)
            .Select(t => int.Parse(t.State.Target.Id, CultureInfo.InvariantCulture))
            .ToList();
        var others = RebootTools.Others(at, node);
        List<GuestView> down = [];
        (string What, Func<Task<string>> Do)[] steps =
        [
            ("Move its guests away", async () =>
                leave.Count == 0
                    ? "None could."
                    : Moved(
                        (
                            await evacuations.EvacuateNodeAsync(node, run, targetNodes, cluster, cancellationToken)
                        ).Guests.Count(g => g.Outcome == BulkStep.Done)
                    )
            ),
            ("Upgrade it", async () =>
                upgrade ? await UpgradeAsync(at, node.Value, run, cancellationToken) : "Left out, as was asked."
            ),
            ("Restart it", async () => restart ? await RestartAsync() : "Left out, as was asked."),
            ("Bring its guests back", BringBackAsync),
        ];
        List<MaintenanceStep> done = [];
        foreach (var (i, (what, step)) in steps.Index())
        {
            run.Step = $"{what}, step {i + 1} of {steps.Length}.";
            run.Progress("");
            try
            {
                done.Add(new(what, await step()));
            }
            catch (Exception e)
            {
                var stopped = e is OperationCanceledException;
                await tasks.SeenAsync(at, reach.Client(at));
                var words = InWords(
                    at,
                    node.Value,
                    done,
                    what,
                    stopped ? "it was stopped, and what was under way may go on." : e.Message,
                    leave
                );
                throw stopped || e is OutcomeUnknownException
                    ? new OutcomeUnknownException(words, e)
                    : new TaskFailedException(words);
            }
        }

        return new(at.Key, node.Value, done);

        async Task<string> RestartAsync()
        {
            down = [.. at.Current.View.Guests.Where(g => g.Node == node.Value && g.MayRun())];
            var report = await reboots.RestartAsync(node, run, others, leave, 0, cluster, cancellationToken);
            return $"It was back after {report.Seconds.ToString(CultureInfo.InvariantCulture)} s.";
        }

        async Task<string> BringBackAsync()
        {
            var away = Away(at, node.Value, leave);
            var off = down.Where(g =>
                    at.Current.Guest(g.Vmid) is { Status: GuestStatus.Stopped } now && now.Node == node.Value
                )
                .ToList();
            if (away.Count + off.Count == 0)
            {
                return "None is away.";
            }

            await evacuations.BringBackAsync(at, node, [.. away, .. off], run, cancellationToken);
            return string.Join(
                ' ',
                (string[])
                    [
                        .. away.Count > 0 ? [Moved(away.Count)] : Array.Empty<string>(),
                        .. off.Count > 0
                            ? [$"Started, as they do not start with it: {string.Join(", ", off.Select(Called))}."]
                            : Array.Empty<string>(),
                    ]
            );
        }
    }

    private async Task<Plan> PlanMaintainNodeAsync(
        NodeName node,
        bool upgrade,
        bool restart,
        IReadOnlyList<NodeName>? targetNodes,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (at, _) = reach.Node(node, cluster);
        // One that is misspelt or off must not turn moves into an outage.
        if (targetNodes is not null)
        {
            EvacuateTools.Nodes(at, node, targetNodes);
        }

        var reboot = restart
            ? await reboots.PlanRebootNodeAsync(node, 0, cluster, cancellationToken)
            : await reboots.PlanGuestsAsync(node, 0, cluster, cancellationToken);
        Plan? away = null;
        List<string> warnings = [];
        try
        {
            away = await evacuations.PlanAsync(node, targetNodes, cluster, g => g.MayRun(), cancellationToken);
        }
        catch (WrongStateException e) when (reboot.Changes.Count > 0)
        {
            warnings.Add($"No guest moves away. {e.Message}");
        }
        catch (WrongStateException)
        {
            // Nothing runs on it.
        }

        var packages = (PendingUpgrade?)null;
        if (upgrade && shells.WhyNoUpgrade(at, node.Value) is { } why)
        {
            warnings.Add($"Its packages are not upgraded. {why}");
        }
        else if (upgrade)
        {
            packages = await upgrading.CheckAsync(AptHost.Of(shells.Of(node, cluster)), cancellationToken);
        }

        var moved = away?.Changes ?? [];
        // Those that cannot move go down with their node, and are started again if they do not start with it.
        var down = restart
            ? reboot
                .Changes.Where(c => moved.All(m => m.What != c.What))
                .Select(c => c with { After = "off meanwhile" })
                .ToList()
            : [];
        return new()
        {
            Summary = $"{node}: {string.Join(", then ", Parts())}.",
            Changes =
            [
                .. moved.Select(c => c with { After = $"{c.After} meanwhile" }),
                .. down,
                .. Upgrading.Changes(packages),
            ],
            Touches = away?.Touches ?? [],
            Warnings =
            [
                .. warnings,
                .. away?.Warnings ?? [],
                .. Upgrading.Warnings(packages),
                .. restart ? reboot.Warnings : [],
            ],
            Duration = "from some minutes to hours, as long as its guests take to move twice",
            Binds = [.. packages?.Binds ?? [], .. reboot.Binds],
            Undo = moved.Count > 0 ? $"return_guests to {node}" : null,
        };

        IEnumerable<string> Parts()
        {
            if (moved.Count > 0)
            {
                yield return $"{moved.Count} guest{(moved.Count == 1 ? " moves" : "s move")} away";
            }

            if (packages is not null)
            {
                yield return packages.Steps.Count == 0
                    ? "no package is to be upgraded"
                    : $"{packages.Steps.Count} package{(packages.Steps.Count == 1 ? " is" : "s are")} upgraded";
            }

            if (restart)
            {
                yield return down.Count == 0
                    ? "it restarts"
                    : $"it restarts, and {down.Count} guest{(down.Count == 1 ? "" : "s")} with it";
            }

            if (moved.Count > 0)
            {
                yield return "they come back";
            }
        }
    }

    private async Task<string> UpgradeAsync(
        LiveCluster at,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (shells.WhyNoUpgrade(at, node) is { } why)
        {
            return $"Skipped. {why}";
        }

        var host = AptHost.Of(shells.Of(at, node));
        if ((await upgrading.CheckAsync(host, cancellationToken)).Steps.Count == 0)
        {
            return "All was up to date.";
        }

        var report = await upgrading.RunAsync(host, run, cancellationToken);
        return $"{report.Packages.Count + report.NotShown} packages were upgraded.{(report.KeptBack.Count > 0 ? $" Kept back: {string.Join(", ", report.KeptBack)}." : "")}";
    }

    private static string InWords(
        LiveCluster at,
        string node,
        List<MaintenanceStep> done,
        string failed,
        string why,
        List<int> leave
    )
    {
        var away = Away(at, node, leave);
        return string.Join(
            ' ',
            (string[])
                [
                    $"{failed}: {why}",
                    .. done.Select(s => $"Before that: {s.What}: {s.Told}"),
                    $"{node} is {at.Current.Node(node)?.Status.ToString().ToLowerInvariant() ?? "unknown"}.",
                    away.Count == 0
                        ? "None of its guests is away."
                        : $"Away from it: {string.Join(", ", away.Select(g => $"{Called(g)} on {g.Node}"))}; return_guests brings them back.",
                ]
        );
    }

    private static List<GuestView> Away(LiveCluster at, string node, List<int> guests) =>
        [.. guests.Select(at.Current.Guest).OfType<GuestView>().Where(g => !g.Missing && g.Node != node)];

    private static string Moved(int guests) => guests == 1 ? "1 guest moved." : $"{guests} guests moved.";

    private static string Called(GuestView guest) => $"{guest.Name} ({guest.Vmid})";
}

/// <summary>What was done to a node for its maintenance, in order.</summary>
public sealed record MaintenanceReport(string Cluster, string Node, IReadOnlyList<MaintenanceStep> Steps);

/// <summary>A step, and how it went.</summary>
public sealed record MaintenanceStep(string What, string Told);

using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Describes a shutdown or start for the user who approves it.</summary>
internal static class ShutdownPlanText
{
    public const string UnknownLocation =
        "Jarvis cannot tell whether it runs in one of the cluster's guests, and would then stop halfway. "
        + "Set \"Jarvis runs in\" in the shutdown order.";

    private const int MaxNames = 12;

    public static string DescribeDuration(ShutdownSurvey survey, bool hasHa)
    {
        var (expected, max) = ShutdownOrder.Estimate(survey.Guests, hasHa);
        return $"about {Durations.FormatMinutes(expected)}, or up to {Durations.FormatMinutes(max)} if guests do not shut down";
    }

    public static IEnumerable<Change> GetShutdownChanges(ShutdownSurvey survey, bool hasHa)
    {
        if (hasHa)
        {
            yield return new("HA", "active", "suspended until the start") { IsDetail = true };
        }

        foreach (var stage in ShutdownOrder.GetStopStages(survey.Guests))
        {
            yield return new($"Stage {stage[0].Stage}", null, $"shut down {FormatGuests(stage)}") { IsDetail = true };
        }

        if (survey.Ceph is { IsNooutSet: false })
        {
            yield return new("Ceph's noout flag", "not set", "set until the start") { IsDetail = true };
        }

        foreach (var node in survey.Nodes)
        {
            var guests = survey
                .Guests.Where(g => g is { WasRunning: true, StopsWithNode: true } && g.Node == node.Name)
                .ToList();
            yield return new(node.Name, "on", guests.Count == 0 ? "off" : $"off, which stops {FormatGuests(guests)}");
        }
    }

    public static IEnumerable<PlanWarning> GetShutdownWarnings(
        LiveCluster cluster,
        ShutdownSurvey survey,
        bool isWholeCluster
    )
    {
        if (survey.Guests.Any(guest => guest.WasRunning))
        {
            yield return PlanWarning.DataLoss(
                "Guests that exceed their timeout are forced off and can lose unsaved data."
            );
        }

        var lastStage = ShutdownOrder.GetLastStage(survey.Guests);
        var held = survey.Guests.Count(g =>
            !g.StopsWithNode && StartAtBootSteps.NeedsChange(g, lastStage, isWholeCluster)
        );
        if (held > 0)
        {
            var subject = isWholeCluster ? "cluster" : "node";
            yield return PlanWarning.Note(
                $"\"Start at boot\" will be off for {Plural.Format(held, "guest")} "
                    + $"until Jarvis has started the {subject} again."
            );
        }

        foreach (var warning in GetSetupWarnings(cluster, survey))
        {
            yield return warning;
        }
    }

    /// <summary>What a user should correct before a shutdown is needed.</summary>
    public static IEnumerable<string> GetSetupWarnings(LiveCluster cluster, ShutdownSurvey survey)
    {
        foreach (var text in survey.Gaps.Concat(ShutdownOrder.FindConflicts(survey.Guests)))
        {
            yield return text;
        }

        if (
            survey.Nodes.Where(node => node.Mac is null && !node.RunsJarvis).Select(node => node.Name).ToList()
            is [_, ..] unwakeable
        )
        {
            yield return $"Jarvis cannot wake {NameList.Format(unwakeable, MaxNames)}. "
                + "Set the MAC address in Proxmox (Node → System → Options).";
        }

        if (survey.IsOwnLocationUnknown)
        {
            yield return UnknownLocation;
        }

        var own = survey.Guests.FirstOrDefault(guest => guest.RunsJarvis);
        if (own?.Storages.FirstOrDefault(name => cluster.Current.Storage(name) is { Shared: true }) is { } shared)
        {
            yield return $"Jarvis has a disk on the shared storage {shared}, which can disappear before "
                + $"{own.GetDisplayName()} has stopped. Move the disk to a local storage.";
        }
    }

    public static Plan CreateStartPlan(LiveCluster cluster, PowerSequence sequence, IReadOnlyList<SequenceNode> nodes)
    {
        var guests = sequence.Guests.Where(guest => guest is { WasRunning: true, IsRestored: false }).ToList();
        var stages = ShutdownOrder.GetStages(guests);
        stages.Reverse();
        var hasHa = sequence.IsHaDisarmed || sequence.HaStates.Count > 0;
        var bootOptions = sequence.Guests.Count(guest => guest.IsStartAtBootChanged);
        Change?[] restored =
        [
            bootOptions == 0 ? null : new("Start at boot", null, $"restored for {Plural.Format(bootOptions, "guest")}"),
            hasHa ? new("HA", "suspended", "as before") : null,
            sequence.Ceph is { IsNooutChanged: true } ? new("Ceph's noout flag", "set", "not set") : null,
        ];
        var seconds =
            (nodes.Count == 0 ? 30 : 180) + stages.Sum(stage => 10 + stage.Max(guest => guest.StartDelaySeconds));
        var headline = $"Start {sequence.GetSubject(cluster)}";
        return new()
        {
            Summary = $"{headline}: {Plural.Format(nodes.Count, "node")} and {Plural.Format(guests.Count, "guest")}.",
            Headline = headline,
            Changes =
            [
                .. nodes.Select(node => new Change(node.Name, null, "wake if it is off")),
                .. stages.Select(stage => new Change($"Stage {stage[0].Stage}", null, $"start {FormatGuests(stage)}")),
                .. restored.OfType<Change>(),
            ],
            WarningDetails =
            [
                .. DescribeStoppedServers(sequence, guests),
                .. hasHa && nodes.Count > 0
                    ? (PlanWarning[])
                        ["If a node is not back after 10 minutes, its guests stay off, and HA does not move them."]
                    : [],
            ],
            Duration = $"about {Durations.FormatMinutes(seconds)}, depending on how long the nodes take to boot",
            Binds = [.. nodes.Select(node => node.Name), .. guests.Select(guest => PlanText.FormatNumber(guest.Vmid))],
        };
    }

    private static IEnumerable<PlanWarning> DescribeStoppedServers(
        PowerSequence sequence,
        List<SequenceGuest> starting
    ) =>
        from server in sequence.Guests
        where !server.WasRunning
        from storage in server.ServedStorages
        let users = starting.FindAll(guest => guest.Storages.Contains(storage))
        where users.Count > 0
        select new PlanWarning(
            $"{server.GetDisplayName()} was off before the shutdown, and is not started. "
                + $"Without its storage {storage}, {FormatGuests(users)} cannot start."
        )
        {
            Cause = CauseCode.Dependents,
        };

    private static string FormatGuests(List<SequenceGuest> guests) =>
        NameList.Format(guests.ConvertAll(guest => guest.GetDisplayName()), MaxNames);
}

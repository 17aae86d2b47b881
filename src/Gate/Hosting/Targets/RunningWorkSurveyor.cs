using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Names the actions and Proxmox tasks that are running on the targets of a call.</summary>
internal sealed class RunningWorkSurveyor(RunningWorkReader reader)
{
    private const int MaxListed = 8;

    public IReadOnlyList<PlanWarning> Describe(CallTargets targets)
    {
        if (targets.Guests.Count + targets.Nodes.Count == 0)
        {
            return [];
        }

        List<string> names;
        try
        {
            names = [.. List(targets, reader.Read(targets.Cluster)).Distinct(StringComparer.Ordinal)];
        }
        catch (StoreUnavailableException)
        {
            return [PlanWarning.Note("Could not check which other actions are running.")];
        }

        if (names.Count == 0)
        {
            return [];
        }

        var interrupts =
            targets.Guests.Any(guest => guest.Effect >= Effect.Interrupts)
            || targets.Nodes.Any(node => node.Effect >= Effect.Interrupts);
        var text =
            $"Still running: {NameList.Format(names, MaxListed)}. "
            + (interrupts ? "This action can interrupt that work." : "This action can disturb that work, or fail.");
        return [new(text) { Cause = CauseCode.RunInProgress }];
    }

    private static IEnumerable<string> List(CallTargets targets, RunningWork work)
    {
        var cluster = targets.Cluster;
        var wholeNodes = targets
            .Nodes.Where(node => node.Effect >= Effect.Interrupts || targets.Facts.Has(ToolTraits.AffectsAllGuests))
            .Select(node => node.Node)
            .ToList();
        var guests = targets
            .Guests.Select(target => target.Guest)
            .Union(cluster.Unfiltered.View.Guests.Where(guest => wholeNodes.Contains(guest.Node)))
            .ToList();
        HashSet<TaskView> named = [];
        foreach (var guest in guests)
        {
            var onGuest = work.OnGuest(guest);
            var name = cluster.CanSeeGuest(guest.Vmid) ? guest.DisplayName : "a guest outside your scope";
            named.UnionWith(onGuest.Tasks);
            // The gate names a job itself, because it knows who may read the title.
            var actions = onGuest.Actions.Where(action => !action.IsJob).ToList();
            // The tasks of a guest with a running action belong to that action.
            var titles = actions.Count > 0 ? actions.Select(Quote) : onGuest.Tasks.Select(Describe);
            foreach (var title in titles)
            {
                yield return $"{title} on {name}";
            }
        }

        foreach (var node in targets.Nodes.Select(target => target.Node).Union(guests.Select(guest => guest.Node)))
        {
            var onNode = work.OnNode(node);
            var isChanged = targets.Nodes.Any(target => target.Node == node && target.Effect >= Effect.Changes);
            var titles = onNode
                .Actions.Where(action => isChanged || ToolFacts.Get(action.Tool).Has(ToolTraits.AffectsAllGuests))
                .Select(Quote)
                .Concat(wholeNodes.Contains(node) ? onNode.Tasks.Except(named).Select(Describe) : []);
            foreach (var title in titles)
            {
                yield return $"{title} on {node}";
            }
        }
    }

    private static string Quote(RunningAction action) => $"“{ToolTitles.Describe(action.Tool)}”";

    private static string Describe(TaskView task) => $"the task “{TaskNames.Describe(task.Type, "")}”";
}

namespace Jarvis.Maintenance.Power;

/// <summary>Adds a survey to a sequence that has already changed the cluster, without losing the original state.</summary>
internal static class SequenceMerger
{
    public static PowerSequence Merge(PowerSequence sequence, ShutdownSurvey survey)
    {
        var earlierGuests = sequence.Guests.Where(guest => !guest.IsRestored).ToDictionary(guest => guest.Vmid);
        var guests = survey
            .Guests.Select(guest =>
                earlierGuests.TryGetValue(guest.Vmid, out var earlier) ? Merge(earlier, guest) : guest
            )
            .UnionBy(earlierGuests.Values, guest => guest.Vmid);

        // A node that is still off is not in the survey, and must still be woken.
        var offline = sequence.Nodes.ExceptBy(survey.Nodes.Select(node => node.Name), node => node.Name);
        var online = survey.Nodes.Select(node =>
            sequence.Nodes.FirstOrDefault(other => other.Name == node.Name) is { } earlier
                ? node with
                {
                    Mac = node.Mac ?? earlier.Mac,
                    RunsJarvis = node.RunsJarvis || earlier.RunsJarvis,
                }
                : node
        );
        return sequence with { Nodes = [.. offline, .. online], Guests = [.. guests] };
    }

    private static SequenceGuest Merge(SequenceGuest earlier, SequenceGuest current)
    {
        if (current.Identity is null)
        {
            return earlier with
            {
                Node = current.Node,
                WasRunning = earlier.WasRunning || current.WasRunning,
                IsProtected = current.IsProtected,
            };
        }

        if (earlier.Identity is not null && earlier.Identity != current.Identity)
        {
            return current;
        }

        // A stopped VM reports no address, so its role is known only from the earlier survey.
        return current with
        {
            Stage = current.WasRunning ? current.Stage : Math.Max(current.Stage, earlier.Stage),
            ServedStorages = current.WasRunning ? current.ServedStorages : earlier.ServedStorages,
            ServesDns = current.ServesDns || earlier.ServesDns,
            WasRunning = earlier.WasRunning || current.WasRunning,
            StartAtBoot = earlier.IsStartAtBootChanged ? earlier.StartAtBoot : current.StartAtBoot,
            IsStartAtBootChanged = earlier.IsStartAtBootChanged,
            IsStopRequested = earlier.IsStopRequested,
            RunsJarvis = earlier.RunsJarvis || current.RunsJarvis,
            StopsWithNode = earlier.StopsWithNode || current.StopsWithNode,
        };
    }
}

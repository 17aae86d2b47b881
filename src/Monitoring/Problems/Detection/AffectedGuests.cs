namespace Jarvis.Monitoring.Problems;

/// <summary>Names the guests of an outage in its evidence, because their own alerts get no notification.</summary>
internal static class AffectedGuests
{
    [Limit("Guests that the notification of an outage names")]
    private const int MaxNames = 10;

    public static void AddToOutages(List<AlertCondition> conditions)
    {
        var unreachable = conditions.FindAll(condition => condition.Kind is AlertKinds.GuestUnreachable);
        var byParent = unreachable.ToLookup(guest => guest.Parent);
        for (var i = 0; i < conditions.Count; i++)
        {
            // Without quorum, the alerts of all nodes are grouped under the quorum alert.
            var outage = conditions[i];
            var guests = outage.Kind is AlertKinds.QuorumLost ? unreachable : byParent[outage.Key];
            var names = guests.Select(guest => guest.GetLiveName()).ToList();
            if (names.Count > 0)
            {
                conditions[i] = outage with
                {
                    Evidence = [.. outage.Evidence, new("affected guests", LiveText.FormatList(names, MaxNames))],
                };
            }
        }
    }
}

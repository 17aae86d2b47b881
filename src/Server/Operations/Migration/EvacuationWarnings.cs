using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Operations.Migration;

/// <summary>The warnings that summarize a plan to migrate all guests off a node.</summary>
internal static class EvacuationWarnings
{
    public static IEnumerable<string> DescribeDowntime(IEnumerable<GuestView> interrupted)
    {
        var names = string.Join(", ", interrupted.Select(Format));
        return names.Length == 0 ? [] : [$"Expect downtime for {names}."];
    }

    /// <summary>Lists the guests that cannot move. Those that only lack memory share one warning.</summary>
    public static IEnumerable<PlanWarning> DescribeRemaining(string node, IEnumerable<UnmovableGuest> unmovable) =>
        unmovable
            .GroupBy(item => item.LacksMemory ? "No node has enough free memory." : item.Reason)
            .Select(group => new PlanWarning(
                $"{string.Join(", ", group.Select(item => Format(item.Guest)))} will stay on {node}. {group.Key}"
            )
            {
                Cause = group.First().Cause,
            });

    private static string Format(GuestView guest) => guest.DisplayName;
}

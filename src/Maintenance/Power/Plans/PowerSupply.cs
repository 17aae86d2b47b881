using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The UPSes of a power plan, with their present readings.</summary>
/// <param name="Upses">The UPSes that still exist.</param>
/// <param name="Required">How many of them the cluster needs, like <c>MINSUPPLIES</c> in NUT.</param>
internal sealed record PowerSupply(IReadOnlyList<UpsStatus> Upses, int Required)
{
    private const int MaxNames = 8;

    /// <summary>A UPS can miss a poll, and some report their outlets as off during a self-test.</summary>
    [Limit("Time after which a silent or switched-off UPS no longer counts as a power supply")]
    private static readonly TimeSpan MinFailureDuration = TimeSpan.FromSeconds(30);

    public bool HasRemovedUps { get; init; }

    public bool HasMains => ListOnMains().Count >= Required;

    public static PowerSupply Read(PowerPlanSettings settings, IUpsStatusSource source)
    {
        var keys = (settings.OtherUpses ?? []).Prepend(settings.Ups).Distinct(StringComparer.Ordinal).ToList();
        var upses = keys.Select(source.Find).OfType<UpsStatus>().ToList();
        var required = Math.Max(1, Math.Min(settings.MinSupplies ?? 1, upses.Count));
        return new(upses, required) { HasRemovedUps = upses.Count < keys.Count };
    }

    /// <summary>One UPS is enough if all power the same nodes. Otherwise the cluster needs all.</summary>
    public int SuggestRequired(IEnumerable<string> nodes) =>
        nodes.Select(CountUpsesOf).All(count => count == 0 || count == Upses.Count) ? 1 : Upses.Count;

    public List<UpsStatus> ListOnMains() => [.. Upses.Where(ups => ups.State is UpsState.Online)];

    /// <summary>Whether enough UPSes have had mains power for so long that their cuts are over.</summary>
    public bool IsStable(PowerOutage outage) =>
        ListOnMains().Count(ups => !outage.Cuts.Any(cut => cut.Ups == ups.Key)) >= Required;

    /// <summary>Returns how many of the open cuts, oldest first, the other UPSes make up for.</summary>
    public int CountToleratedFailures(IReadOnlyList<UpsCut> open, DateTimeOffset now)
    {
        var supplying = Upses.Count(ups => open.Any(cut => cut.Ups == ups.Key) || IsSupplying(ups));
        return Math.Max(0, supplying - Required);

        bool IsSupplying(UpsStatus ups)
        {
            if (ups.State is not (UpsState.Off or UpsState.NoContact) || now - ups.Since < MinFailureDuration)
            {
                return true;
            }

            // A silent UPS counts only if it still answered well into the cut: its own circuit can have failed too.
            return ups is { State: UpsState.NoContact, LastKnownState: not UpsState.Off }
                && open.Any(cut => ups.LastContactAt - cut.Since >= UpsCutPolicy.DeadTime);
        }
    }

    public int CountUpsesOf(string node) => Upses.Count(ups => ups.Nodes.Count == 0 || ups.Nodes.Contains(node));

    public string FormatNames() => NameList.Format([.. Upses.Select(ups => ups.Name)], MaxNames);

    /// <summary>Completes "because …". With several UPSes, each reason names its UPS.</summary>
    public string DescribeReasons(IEnumerable<UpsCut> due) =>
        string.Join(
            " and ",
            due.Select(cut =>
                Upses.Count == 1
                    ? cut.ShutdownReason
                    : $"{cut.ShutdownReason} ({Upses.First(ups => ups.Key == cut.Ups).Name})"
            )
        );
}

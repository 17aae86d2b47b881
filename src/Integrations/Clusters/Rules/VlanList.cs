using System.Globalization;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads and writes a list of VLANs, such as a bridge's <c>10 20-29</c> or a guest's <c>trunks=10;20</c>.</summary>
internal static class VlanList
{
    /// <summary>The VLAN of untagged traffic, which a bridge carries without listing it.</summary>
    public const int Native = 1;

    private const int Max = 4094;

    public static SortedSet<int> Parse(string? text) =>
        [
            .. from range in (text ?? "").Split([' ', '\t', ',', ';'], StringSplitOptions.RemoveEmptyEntries)
            let ends = range.Split('-')
            let first = ParseId(ends[0])
            let last = ParseId(ends[^1])
            where first <= last
            from id in Enumerable.Range(first!.Value, last!.Value - first.Value + 1)
            select id,
        ];

    /// <summary>Returns a text such as "VLAN 10" or "the VLANs 10, 20-29".</summary>
    public static string Describe(IReadOnlyCollection<int> vlans)
    {
        var ranges = vlans
            .Order()
            .Index()
            .GroupBy(vlan => vlan.Item - vlan.Index, vlan => vlan.Item)
            .Select(range => string.Join('-', new[] { range.First(), range.Last() }.Distinct()));
        return $"{(vlans.Count == 1 ? "VLAN" : "the VLANs")} {string.Join(", ", ranges)}";
    }

    private static int? ParseId(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id) && id <= Max ? id : null;
}

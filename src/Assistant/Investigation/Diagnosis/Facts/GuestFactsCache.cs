using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Converts the guests of a snapshot to facts only once, because an outage causes many diagnoses at the same time. An
/// entry lives as long as its snapshot. A caller with a scope has a separate guest list, and so a separate entry.
/// </summary>
internal sealed class GuestFactsCache
{
    private readonly ConditionalWeakTable<IReadOnlyList<GuestView>, IReadOnlyList<GuestFacts>> _entries = [];

    public IReadOnlyList<GuestFacts> Get(IReadOnlyList<GuestView> guests) =>
        _entries.GetValue(guests, static rows => [.. rows.Where(g => !g.Missing).Select(ToFacts)]);

    private static GuestFacts ToFacts(GuestView guest) =>
        new()
        {
            Vmid = guest.Vmid,
            Name = guest.Name,
            Node = guest.Node,
            Type = guest.Type is GuestType.Vm ? "vm" : "ct",
            Status = guest.Halt ?? guest.Status.ToString().ToLowerInvariant(),
            Lock = guest.Lock,
            Cores = guest.MaxCpu,
            CpuPercent = guest.Cpu * 100,
            DiskMbps = (guest.DiskRead + guest.DiskWrite) / 1e6,
        };
}

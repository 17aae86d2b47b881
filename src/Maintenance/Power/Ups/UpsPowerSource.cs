using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Power;

/// <summary>Adds the watts of a node's UPS to the node's sensors.</summary>
internal sealed class UpsPowerSource(IUpsStatusSource source) : ISharedPowerSource
{
    public IReadOnlyList<SharedPower> List(string cluster, string node) =>
        [
            .. from ups in source.All
            where ups.Powers(cluster, node)
            select new SharedPower(ups.Name, ups.Watts, ups.WattsEstimated),
        ];
}

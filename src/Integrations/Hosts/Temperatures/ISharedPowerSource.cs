using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>Meters outside a node, such as its UPS.</summary>
internal interface ISharedPowerSource
{
    IReadOnlyList<SharedPower> List(string cluster, string node);
}

/// <summary>The power drawn by a node together with everything else on the same UPS.</summary>
/// <param name="Name">The name of the UPS.</param>
/// <param name="Watts">Null if the UPS is unreachable or does not report it.</param>
/// <param name="Estimated">Whether the watts are calculated from the load and the rated power.</param>
public sealed record SharedPower(string Name, [Unit(UnitKind.Watts)] double? Watts, bool Estimated);

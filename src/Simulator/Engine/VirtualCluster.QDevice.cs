namespace Jarvis.Simulator.Engine;

/// <summary>An external vote server for corosync.</summary>
internal sealed record VirtualQDevice(bool Connected, string Algorithm, int Votes);

internal sealed partial class VirtualCluster
{
    /// <summary>Null unless a <c>qdevice</c> or <c>qdevice-lost</c> fault is active. As with pvecm, an odd number of nodes selects LMS.</summary>
    public VirtualQDevice? QDevice
    {
        get
        {
            var lost = Faults.IsActive("qdevice-lost");
            if (!lost && !Faults.IsActive("qdevice"))
            {
                return null;
            }

            return nodes.Count % 2 == 0 ? new(!lost, "Fifty-Fifty split", 1) : new(!lost, "LMS", nodes.Count - 1);
        }
    }

    /// <summary>Whether this many nodes have a majority. The QDevice never votes for the side that a partition cuts off.</summary>
    private bool HasMajority(int members, bool reachesQDevice)
    {
        var device = QDevice;
        var votes = members + (members > 0 && reachesQDevice && device is { Connected: true } ? device.Votes : 0);
        return votes * 2 > nodes.Count + (device?.Votes ?? 0);
    }
}

using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Converts Proxmox's counters to rates. Proxmox updates them every 10 s on its own schedule, so the elapsed time comes
/// from the guest's uptime, not from the local clock. If the uptime has not changed, the previous rate still applies.
/// </summary>
internal sealed class GuestRateCalculator
{
    private readonly Dictionary<int, Sample> _samples = [];

    public Rates Update(int vmid, ClusterResource row)
    {
        if (row.Uptime is not > 0 || row.NetIn is null)
        {
            _samples.Remove(vmid);
            return default;
        }

        var current = new Sample(row.Uptime.Value, row.NetIn, row.NetOut, row.DiskRead, row.DiskWrite, default);
        if (_samples.TryGetValue(vmid, out var previous))
        {
            var seconds = current.Uptime - previous.Uptime;
            current = current with
            {
                Rates = seconds switch
                {
                    0 => previous.Rates,
                    < 0 => default,
                    _ => new(
                        Rate(previous.NetIn, current.NetIn, seconds),
                        Rate(previous.NetOut, current.NetOut, seconds),
                        Rate(previous.DiskRead, current.DiskRead, seconds),
                        Rate(previous.DiskWrite, current.DiskWrite, seconds)
                    ),
                },
            };
        }

        _samples[vmid] = current;
        return current.Rates;
    }

    public void Remove(int vmid) => _samples.Remove(vmid);

    private static double? Rate(long? previous, long? current, long seconds) =>
        current >= previous ? (current - previous) / (double)seconds : null;

    internal readonly record struct Rates(double? NetIn, double? NetOut, double? DiskRead, double? DiskWrite);

    private readonly record struct Sample(
        long Uptime,
        long? NetIn,
        long? NetOut,
        long? DiskRead,
        long? DiskWrite,
        Rates Rates
    );
}

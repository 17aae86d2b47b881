namespace Jarvis.Maintenance.Apps;

/// <summary>Limits the refreshes that users request, which the call budget does not count.</summary>
internal sealed class RefreshLimiter(TimeProvider time)
{
    [Limit("Minimum time between two requested reads of a guest's apps")]
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    [Limit("Guests per cluster whose apps can be read on request in that time")]
    private const int MaxPerWindow = 5;
    private readonly List<(string Cluster, int Vmid, long At)> _recent = [];
    private readonly Lock _lock = new();

    /// <summary>Allows one refresh per guest and five per cluster in ten seconds.</summary>
    public bool TryAcquire(string cluster, int vmid)
    {
        lock (_lock)
        {
            _recent.RemoveAll(entry => time.GetElapsedTime(entry.At) >= Window);
            var recent = _recent.FindAll(entry => entry.Cluster == cluster);
            if (recent.Count >= MaxPerWindow || recent.Exists(entry => entry.Vmid == vmid))
            {
                return false;
            }

            _recent.Add((cluster, vmid, time.GetTimestamp()));
            return true;
        }
    }
}

using System.Collections.Concurrent;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Lets the probes of many guests that one poll shows as stopped share their reads of a node.</summary>
internal sealed class MassStopReads(IEnumerable<GuestProbeRequest> requests)
{
    private readonly Dictionary<string, int> _guestsByNode = requests.CountBy(r => r.Guest.Node).ToDictionary();
    private readonly ConcurrentDictionary<(string Node, string Subject), Lazy<Task>> _reads = new();

    public int CountGuests(string node) => _guestsByNode.GetValueOrDefault(node);

    /// <summary>Runs the first read of a subject. All later callers get its result, even if that is a failure.</summary>
    public Task<T> ShareAsync<T>(string node, string subject, Func<Task<T>> read) =>
        (Task<T>)_reads.GetOrAdd((node, subject), _ => new(() => ReadAtOnceAsync(read))).Value;

    /// <summary>A proven crash needs these reads too, so they do not wait for the call budget.</summary>
    private static async Task<T> ReadAtOnceAsync<T>(Func<Task<T>> read)
    {
        BackgroundWork.Leave();
        return await read();
    }
}

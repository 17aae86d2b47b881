using System.Text.Json;

namespace Jarvis.Proxmox;

/// <summary>The tasks that a client has started, and has not seen end.</summary>
internal sealed class StartedTasks
{
    /// <summary>The end of a task is never seen if its node fails.</summary>
    private const int MaxTasks = 1024;

    private readonly Lock gate = new();
    private readonly OrderedDictionary<string, bool> running = new(StringComparer.Ordinal);

    /// <summary>Adds the task that the response to a write names, if any.</summary>
    public void Add(JsonElement response)
    {
        var upid = response.ValueKind is JsonValueKind.String ? response.GetString() : null;
        if (!Upid.TryParse(upid, out _))
        {
            return;
        }

        lock (gate)
        {
            if (running.Count >= MaxTasks)
            {
                running.RemoveAt(0);
            }

            running[upid!] = true;
        }
    }

    /// <summary>Returns whether any of these tasks was started by the client.</summary>
    public bool RemoveEnded(IEnumerable<string?> upids)
    {
        lock (gate)
        {
            var countBefore = running.Count;
            foreach (var upid in upids.OfType<string>())
            {
                running.Remove(upid);
            }

            return running.Count < countBefore;
        }
    }
}

using System.Collections.Concurrent;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Memory;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>The requests that are being finished in the background, so that a later message can cancel them.</summary>
internal sealed class ActiveRequests(ActionHistoryRecorder actionHistory)
{
    private readonly ConcurrentDictionary<BackgroundRequest, byte> _requests = new();

    public void Add(BackgroundRequest request) => _requests.TryAdd(request, 0);

    public void Remove(BackgroundRequest request) => _requests.TryRemove(request, out _);

    public bool IsActive(string session) => GetRequests(session).Count > 0;

    /// <summary>Records that the user sent another message. After that, every further change by the model asks.</summary>
    public void Supersede(string session)
    {
        foreach (var request in GetRequests(session))
        {
            request.IsSuperseded = true;
        }
    }

    /// <summary>Ends every request of the conversation, because the user edited a message.</summary>
    public void CancelAll(string session)
    {
        foreach (var request in GetRequests(session))
        {
            request.IsCancelled = true;
        }
    }

    /// <summary>
    /// Keeps the model from continuing any request, or those that act on one of the names.
    /// Returns a message for the user, or null if nothing was cancelled.
    /// </summary>
    public string? Cancel(string session, IReadOnlyList<string> names)
    {
        List<string> sentences = [];
        foreach (var request in GetRequests(session))
        {
            var known = request.Calls.SelectMany(call => actionHistory.ListNames(call.Args));
            var isMeant = names.Count == 0 || known.Intersect(names, StringComparer.Ordinal).Any();
            if (request.Provider is null || request.IsCancelled || !isMeant)
            {
                continue;
            }

            // A request that only waits for approvals ends if they are withdrawn.
            var open = request.OpenCalls;
            var running = open.Where(call => call.Status is ToolStatus.Running).ToList();
            if (open.Count > 0 && running.Count == 0)
            {
                continue;
            }

            request.IsCancelled = true;
            sentences.Add("Cancelled any remaining steps of the request.");
            sentences.AddRange(
                running.Select(call => $"Still running: {actionHistory.Describe(call.Name, call.Args)}.")
            );
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    public List<BackgroundRequest> GetRequests(string session) =>
        [.. _requests.Keys.Where(request => request.Session == session)];
}

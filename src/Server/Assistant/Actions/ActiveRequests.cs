using System.Collections.Concurrent;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Memory;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>The requests that are being finished in the background, so that a later message can cancel them.</summary>
internal sealed class ActiveRequests(ActionHistoryRecorder actionHistory)
{
    private readonly ConcurrentDictionary<ActionSequence, BackgroundRequest> _requests = new();

    public void Add(BackgroundRequest request) => _requests[request.Actions] = request;

    public void Remove(BackgroundRequest request) => _requests.TryRemove(request.Actions, out _);

    public bool IsActive(string session) => GetRequests(session).Count > 0;

    /// <summary>Records that the user sent another message. After that, every further change by the model asks.</summary>
    public void Supersede(string session)
    {
        foreach (var request in GetRequests(session))
        {
            request.Actions.IsSuperseded = true;
        }
    }

    /// <summary>Ends every request of the conversation, because the user edited a message.</summary>
    public void CancelAll(string session)
    {
        foreach (var request in GetRequests(session))
        {
            request.Actions.Cancel();
        }
    }

    /// <summary>
    /// Cancels the steps that have not started, in every request or in those that act on one of the names.
    /// Returns a message for the user, or null if nothing was cancelled.
    /// </summary>
    public string? Cancel(string session, IReadOnlyList<string> names)
    {
        List<string> sentences = [];
        foreach (var request in GetRequests(session))
        {
            var actions = request.Actions;
            var known = actions.Steps.SelectMany(step =>
                actionHistory.ListNames(AgentLoop.GetDisplayArguments(step.Call))
            );
            if (actions.IsCancelled || (names.Count > 0 && !known.Intersect(names, StringComparer.Ordinal).Any()))
            {
                continue;
            }

            // A request that only waits for approvals ends if they are withdrawn.
            if (actions is { IsInBackground: false, IsWaitingForApproval: true })
            {
                continue;
            }

            var cancelled = actions.Cancel();
            if (cancelled.Count == 0 && request.Provider is null)
            {
                continue;
            }

            sentences.AddRange(cancelled.Select(step => $"Cancelled: {actions.Describe(step)}."));
            if (cancelled.Count == 0)
            {
                sentences.Add("Cancelled any remaining steps of the request.");
            }

            var running = actions.Steps.Where(step => step.Answer.Status is ToolStatus.Running);
            sentences.AddRange(running.Select(step => $"Still running: {actions.Describe(step)}."));
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    public List<BackgroundRequest> GetRequests(string session) =>
        [.. _requests.Values.Where(request => request.Session == session)];
}

using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The requests that are being finished in the background, so that a later message can cancel them.</summary>
internal sealed class ActiveRequests(ActionHistoryRecorder actionHistory, SafetyKernel kernel)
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

    /// <summary>Ends every request of the conversation, because the user edited a message or deleted the conversation.</summary>
    public void CancelAll(string session)
    {
        foreach (var request in GetRequests(session))
        {
            Cancel(request);
        }
    }

    /// <summary>
    /// Keeps the remaining steps of any request from starting, or of those that act on one of the names.
    /// Returns a message for the user, or null if nothing was cancelled.
    /// </summary>
    public string? Cancel(string session, IReadOnlyList<string> names)
    {
        List<string> sentences = [];
        foreach (var request in GetRequests(session))
        {
            var known = request.Calls.SelectMany(call => actionHistory.ListNames(call.Args));
            var isMeant = names.Count == 0 || known.Intersect(names, StringComparer.Ordinal).Any();
            var canContinue =
                request is { Provider: not null, IsCancelled: false } || request.OpenCalls.Any(IsRunningJob);
            if (!canContinue || !isMeant)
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

            Cancel(request);
            sentences.Add("Cancelled any remaining steps of the request.");
            sentences.AddRange(running.SelectMany(DescribeRunning).Select(action => $"Still running: {action}."));
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    public List<BackgroundRequest> GetRequests(string session) =>
        [.. _requests.Keys.Where(request => request.Session == session)];

    // The line of an approved job keeps the status with which its answer ended.
    private static bool IsRunningJob(ChatToolLine call) =>
        call is { Name: JobTools.RunTool, Status: ToolStatus.Running };

    private void Cancel(BackgroundRequest request)
    {
        request.IsCancelled = true;
        foreach (var job in request.OpenCalls.Where(IsRunningJob))
        {
            kernel.Jobs.Withdraw(job.AuditId!, request.Caller);
        }
    }

    private IEnumerable<string> DescribeRunning(ChatToolLine call) =>
        IsRunningJob(call) && kernel.Jobs.Read(call.AuditId!) is { } job
            ? job
                .Steps.Where(step => step.State is JobStepState.Running)
                .Select(step => actionHistory.Describe(step.Tool, JsonElement.Parse(step.Arguments)))
            : [actionHistory.Describe(call.Name, call.Args)];
}

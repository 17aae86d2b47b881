using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents.Parsing.Subjects;
using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.Automation.Jobs;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>
/// Replaces the changes of one response with one job, unless all of them can run at once, within the answer. If the
/// gate would not accept the job, the calls stay as they are and are sent one by one.
/// </summary>
internal sealed class JobCombiner(SafetyKernel kernel, ActionHistoryRecorder actionHistory)
{
    /// <param name="requests">The calls of the response, in order.</param>
    /// <param name="turn">The turn in which they would run.</param>
    /// <param name="isFromModel">Whether the provider can correct a call after a refusal.</param>
    /// <param name="cancellationToken">Cancels the dry runs.</param>
    public async Task<List<RequestedCall>> CombineAsync(
        List<RequestedCall> requests,
        AgentTurn turn,
        bool isFromModel,
        CancellationToken cancellationToken
    )
    {
        // A job ends before a change that cannot be a step, so that no change overtakes another one.
        var steps = requests
            .Where(request => !RunsSeparately(request))
            .SkipWhile(request => !CanBeStep(request) || !IsChange(request))
            .TakeWhile(CanBeStep)
            .ToList();
        var changes = steps.FindAll(IsChange);
        if (changes.Count < 2 || steps.Count > JobLimits.MaxSteps)
        {
            return requests;
        }

        var previews = await Task.WhenAll(changes.Select(change => PreviewAsync(change.Call)));
        if (!NeedsApproval(previews) && !HoldsUpLaterChange(changes, previews))
        {
            return requests;
        }

        var job = CreateJob(steps.ConvertAll(step => step.Call));
        var verdict = (await PreviewAsync(job.Call)).Verdict;
        // A model gets the error of a wrong step before anything runs, so that the corrected steps still need one approval.
        var hasWrongStep =
            verdict.Code is VerdictCode.DenyArgs && previews.Any(step => step.Verdict.Code is VerdictCode.DenyArgs);
        if (!CanBeApproved(verdict) && !(isFromModel && hasWrongStep))
        {
            return requests;
        }

        return [.. requests.Except(steps.Skip(1)).Select(request => request == steps[0] ? job : request)];

        Task<Preview> PreviewAsync(FunctionCallContent call) =>
            kernel.Invoker.PreviewAsync(
                call.Name,
                RawArguments.GetBytes(call)!.Value,
                turn.Caller,
                turn.Turn,
                cancellationToken
            );
    }

    /// <summary>
    /// Whether a change would outlast the answer, or its refusal would skip a different action. A job waits for the
    /// first kind, and passes over the second if its result already holds.
    /// </summary>
    private static bool HoldsUpLaterChange(List<RequestedCall> changes, Preview[] previews)
    {
        var tools = changes.ConvertAll(change => change.Call.Name);
        var isMixed = tools.Exists(tool => tool != tools[0]);
        return tools.SkipLast(1).Any(tool => ToolFacts.Get(tool).Has(ToolTraits.Slow))
            || isMixed && previews.SkipLast(1).Any(preview => preview.Verdict.Code is VerdictCode.DenyState);
    }

    private static bool NeedsApproval(Preview[] previews)
    {
        HashSet<Target> touched = [];
        foreach (var preview in previews)
        {
            var targets = preview.Targets.Select(target => target.State.Target).ToList();
            // The reboot of a stopped guest is refused now, but asks once an earlier call has started the guest.
            var waitsLater =
                preview is { Verdict.Code: VerdictCode.DenyState, Plan.Tier: > Tier.Yellow }
                && touched.Overlaps(targets);
            if (preview.Verdict.Waits || waitsLater)
            {
                return true;
            }

            touched.UnionWith(preview.Verdict.Allows ? targets : []);
        }

        return false;
    }

    // A dry run assumes that a passphrase is set.
    private bool CanBeApproved(Verdict verdict) =>
        verdict.Code is VerdictCode.NeedsFactor ? kernel.Keyword.IsSet : verdict.Waits;

    /// <summary>Whether the answer needs the call's output, which a step cannot return before the approval.</summary>
    private bool RunsSeparately(RequestedCall request) =>
        request.Call.Name is ToolDeclarations.ReadMore or ToolFinder.Name
        || FindTool(request) is { OnlyReads: true, Waits: WaitKind.None }
        || ToolFacts.Get(request.Call.Name).Has(ToolTraits.Foreground);

    private bool CanBeStep(RequestedCall request) =>
        request is { HasDuplicateId: false, ExceedsLimit: false }
        && RawArguments.GetBytes(request.Call) is not null
        && FindTool(request) is { RunsJob: false, Name: not ScheduleIntentParser.Tool } tool
        && ToolDeclarations.IsOffered(tool);

    private bool IsChange(RequestedCall request) => FindTool(request) is { OnlyReads: false };

    private Tool? FindTool(RequestedCall request) => kernel.Invoker.Catalogue.Find(request.Call.Name);

    private RequestedCall CreateJob(List<FunctionCallContent> calls)
    {
        // The arguments are copied as text, because the gate must see what the provider wrote, such as a duplicate key.
        var steps = calls.Select(call =>
            $$"""{"tool":"{{call.Name}}","args":{{Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span)}}}"""
        );
        var title = JsonValue.Create(CreateTitle(calls)).ToJsonString();
        var arguments = $$"""{"title":{{title}},"steps":[{{string.Join(',', steps)}}]}""";
        return new(RawArguments.CreateCall(calls[0].CallId, JobTools.RunTool, arguments), false, false)
        {
            Steps = calls,
        };
    }

    /// <summary>Names as many steps as fit: "Stop ci (104), start spare (105) and 2 more steps".</summary>
    private string CreateTitle(List<FunctionCallContent> calls)
    {
        var phrases = calls.ConvertAll(call => actionHistory.Describe(call.Name, AgentLoop.GetDisplayArguments(call)));
        var title = DisplayFormat.List(phrases, phrases.Count);
        for (var count = phrases.Count - 1; count > 0 && title.Length > JobTools.MaxTitleLength; count--)
        {
            title = $"{string.Join(", ", phrases.Take(count))} and {Plural.Format(phrases.Count - count, "more step")}";
        }

        return ShortText.Fit(DisplayFormat.Capitalize(title), JobTools.MaxTitleLength);
    }
}

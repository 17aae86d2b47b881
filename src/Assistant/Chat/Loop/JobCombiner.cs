using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Replaces the changes of one response with one job, which needs an approval only if one of them does. The job leaves
/// out the calls that the gate refuses, and those that depend on them.
/// </summary>
internal sealed class JobCombiner(SafetyKernel kernel, ActionHistoryRecorder actionHistory, JobOutcomeReader outcomes)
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
        // A job ends before a change that cannot be a step, so that no change overtakes another one. In a stated
        // order, it also ends before a diagnostic command.
        var candidates = requests
            .Where(request => !RunsSeparately(request) || turn.IsOrdered && IsDiagnostic(request))
            .SkipWhile(request => !CanBeStep(request) || !IsChange(request))
            .TakeWhile(CanBeStep)
            .ToList();
        if (candidates.Count(IsChange) < 2 || candidates.Count > JobLimits.MaxSteps)
        {
            return requests;
        }

        var previews = await Task.WhenAll(candidates.Select(request => PreviewAsync(request, turn, cancellationToken)));
        var needsApproval = NeedsApproval(previews);
        // A model gets the error of a wrong step before anything runs, so that the corrected steps still need one approval.
        if (isFromModel && needsApproval && previews.Any(preview => preview.Verdict.Code is VerdictCode.DenyArgs))
        {
            var whole = CreateJob(candidates);
            if ((await PreviewAsync(whole, turn, cancellationToken)).Verdict.Code is VerdictCode.DenyArgs)
            {
                return Replace(requests, candidates, whole);
            }
        }

        var (steps, refused) = await SelectStepsAsync(candidates.Zip(previews), needsApproval, turn, cancellationToken);
        requests = requests.ConvertAll(request => refused.Find(r => r.Call == request.Call) ?? request);
        if (steps.Count(IsChange) < 2)
        {
            return requests;
        }

        var job = CreateJob(steps, stopsAtFailure: needsApproval || turn.IsOrdered || !IsOneAction(steps));
        var verdict = (await PreviewAsync(job, turn, cancellationToken)).Verdict;
        return CanRun(verdict) ? Replace(requests, steps, job with { StartsAtOnce = verdict.Allows }) : requests;
    }

    /// <summary>Returns a call with its answer, or the steps of a job that has ended within the answer with theirs.</summary>
    public IEnumerable<(RequestedCall Request, ToolAnswer Answer)> Split(
        RequestedCall request,
        ToolAnswer answer,
        Caller caller
    )
    {
        if (!request.StartsAtOnce)
        {
            return [(request, answer)];
        }

        var answers =
            answer.Verdict is ActionSequence.SkippedVerdict
                ? request.Steps.Select(step => answer with { Tool = step.Name })
                : outcomes.FindAnswers(answer, caller.Person!);
        return answers is null
            ? [(request, answer with { JobTitle = CreateTitle(request.Steps) })]
            : request.Steps.Select(step => new RequestedCall(step, false, false)).Zip(answers);
    }

    /// <summary>A call that is in neither list depends on a refused one, so <see cref="ActionSequence"/> skips it.</summary>
    private async Task<(List<RequestedCall> Steps, List<RequestedCall> Refused)> SelectStepsAsync(
        IEnumerable<(RequestedCall Request, Preview Preview)> candidates,
        bool needsApproval,
        AgentTurn turn,
        CancellationToken cancellationToken
    )
    {
        List<RequestedCall> steps = [];
        List<RequestedCall> refused = [];
        List<RequestedCall> obstacles = [];
        foreach (var (request, preview) in candidates)
        {
            if (obstacles.Exists(earlier => turn.IsOrdered || ActionSequence.HaveSameGuest(earlier.Call, request.Call)))
            {
                obstacles.Add(request);
            }
            else if (!needsApproval && preview is { Verdict.Cause: CauseCode.NothingToDo, Plan.Tier: > Tier.Yellow })
            {
                // As a step, it would make the others wait for an approval.
                refused.Add(request with { IsRefused = true });
            }
            else if (CanRun(preview.Verdict) || await CanRunAfterStepsAsync(request))
            {
                steps.Add(request);
            }
            else
            {
                // A call that needs an exact plan can be possible once the earlier steps have run.
                var isCertain = !steps.Exists(earlier => ActionSequence.HaveSameGuest(earlier.Call, request.Call));
                refused.Add(request with { IsRefused = isCertain });
                obstacles.Add(request);
            }
        }

        return (steps, refused);

        async Task<bool> CanRunAfterStepsAsync(RequestedCall request) =>
            CanRun((await PreviewAsync(CreateJob([.. steps, request]), turn, cancellationToken)).Verdict);
    }

    private Task<Preview> PreviewAsync(RequestedCall request, AgentTurn turn, CancellationToken cancellationToken) =>
        kernel.Invoker.PreviewAsync(
            request.Call.Name,
            RawArguments.GetBytes(request.Call)!.Value,
            turn.Caller,
            turn.Turn,
            cancellationToken
        );

    private static List<RequestedCall> Replace(
        List<RequestedCall> requests,
        List<RequestedCall> steps,
        RequestedCall job
    ) => [.. requests.Except(steps.Skip(1)).Select(request => request == steps[0] ? job : request)];

    private static bool IsOneAction(List<RequestedCall> steps) =>
        steps.TrueForAll(step => step.Call.Name == steps[0].Call.Name);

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
    private bool CanRun(Verdict verdict) =>
        verdict.Code is VerdictCode.NeedsFactor ? kernel.Keyword.IsSet : verdict.Allows || verdict.Waits;

    /// <summary>Whether the answer needs the call's output, which a step cannot return before the approval.</summary>
    private bool RunsSeparately(RequestedCall request) =>
        LocalTools.Contains(request.Call.Name)
        || FindTool(request) is { OnlyReads: true, Waits: WaitKind.None }
        || ToolFacts.Get(request.Call.Name).Has(ToolTraits.Foreground);

    private static bool IsDiagnostic(RequestedCall request) =>
        ToolFacts.Get(request.Call.Name) is var facts
        && facts.Has(ToolTraits.Foreground)
        && !facts.Has(ToolTraits.Personal);

    private bool CanBeStep(RequestedCall request) =>
        request is { HasDuplicateId: false, ExceedsLimit: false }
        && !IsDiagnostic(request)
        && RawArguments.GetBytes(request.Call) is not null
        && FindTool(request) is { RunsJob: false, Name: not ScheduleIntentParser.Tool } tool
        && ToolDeclarations.IsOffered(tool);

    private bool IsChange(RequestedCall request) => FindTool(request) is { OnlyReads: false };

    private Tool? FindTool(RequestedCall request) => kernel.Invoker.Catalogue.Find(request.Call.Name);

    private RequestedCall CreateJob(List<RequestedCall> requests, bool stopsAtFailure = true)
    {
        var calls = requests.ConvertAll(request => request.Call);
        // The arguments are copied as text, because the gate must see what the provider wrote, such as a duplicate key.
        var steps = calls.Select(call =>
            $$"""{"tool":"{{call.Name}}","args":{{Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span)}}}"""
        );
        var title = JsonValue.Create(CreateTitle(calls)).ToJsonString();
        var option = stopsAtFailure ? "" : ",\"stop_at_failure\":false";
        var arguments = $$"""{"title":{{title}},"steps":[{{string.Join(',', steps)}}]{{option}}}""";
        return new(RawArguments.CreateCall(calls[0].CallId, JobTools.RunTool, arguments), false, false)
        {
            Steps = calls,
        };
    }

    /// <summary>Names as many steps as fit: "Stop ci (104), start spare (105) and 2 more steps".</summary>
    private string CreateTitle(IEnumerable<FunctionCallContent> calls)
    {
        var phrases = calls
            .Select(call => actionHistory.Describe(call.Name, AgentLoop.GetDisplayArguments(call)))
            .ToList();
        var title = DisplayFormat.List(phrases, phrases.Count);
        for (var count = phrases.Count - 1; count > 0 && title.Length > JobTools.MaxTitleLength; count--)
        {
            title = $"{string.Join(", ", phrases.Take(count))} and {Plural.Format(phrases.Count - count, "more step")}";
        }

        return ShortText.Fit(DisplayFormat.Capitalize(title), JobTools.MaxTitleLength);
    }
}

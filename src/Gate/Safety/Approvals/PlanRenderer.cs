using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Builds the plan that a user approves from the prepared call, never from a model's description of it.
/// </summary>
internal sealed class PlanRenderer(OutputPolicy output)
{
    /// <summary>The summary of an ORANGE call contains its command or file content, which the approver must read.</summary>
    [Limit("Characters of a command or a file that the plan of an ORANGE call shows")]
    public const int MaxOrangeSummaryLength = 24_000;

    private const int MaxTextLength = 2000;
    private const string TruncationNotice =
        "The summary is too long and its end is not shown. Approve only if you know the complete content.";
    private const string RedactionNotice =
        "A part that looks like a secret is not shown. Approve only if you know what it contains.";
    private const string SnapshotNotice =
        "A safety snapshot (jarvis-…) is taken first, if the guest's storage supports snapshots.";
    private const string UnplannedGuestNotice =
        "The figures for space and memory leave out the new guests that are planned only when their turn comes.";

    public ShownPlan Render(PreparedToolCall call, Caller caller, Turn turn)
    {
        var warnings = MergeWarnings(call);
        var steps = call.Steps.Select((step, index) => RenderStep(step, index + 1, warnings, caller, turn)).ToList();
        var sources = caller is Caller.Operator ? [] : turn.Sources;
        return new()
        {
            Tool = call.Tool.Name,
            Arguments = Sanitize(output.RedactArguments(call.CanonicalArguments), 20_000),
            CanonicalArguments = call.CanonicalArguments,
            Tier = call.Tier,
            RaisedBecause = Sanitize(call.EscalationReason),
            Summary = Sanitize(GetSummary(call), call.Tier is Tier.Orange ? MaxOrangeSummaryLength : MaxTextLength),
            HasOwnSummary = call.Plan is not null,
            Subject = call.Plan?.Subject is { } subject ? subject with { Name = Sanitize(subject.Name)! } : null,
            Changes =
            [
                .. (call.Plan?.Changes ?? []).Select(c =>
                    c with
                    {
                        What = Sanitize(c.What)!,
                        Before = Sanitize(c.Before),
                        After = Sanitize(c.After),
                    }
                ),
            ],
            Targets = [.. call.Targets.Select(RenderTarget)],
            WarningDetails = warnings,
            Duration = Sanitize(call.Plan?.Duration),
            Undo = Sanitize(call.Plan?.Undo),
            UntrustedSources = sources,
            ModelSays = Sanitize(turn.Reason),
            Headline = Sanitize(call.Plan?.Headline),
            AsksForSecret = call.Plan?.AsksForSecret,
            Steps = steps.Count == 0 ? null : steps,
            Blocks = call.Plan?.Blocks is [_, ..] blocks ? [.. blocks.Select(block => block.Escape())] : null,
        };
    }

    /// <summary>Computes the digest that identifies the plan a user has reviewed.</summary>
    public static string ComputeDigest(ShownPlan plan) =>
        PreparedToolCall.Hash(JsonSerializer.Serialize(plan, SafetyJson.Default.ShownPlan))[..32];

    /// <summary>Returns whether the plan of an ORANGE call cannot show all of this summary.</summary>
    public static bool IsTooLong(string summary) =>
        PlainText.Shown(summary, MaxOrangeSummaryLength).Length > MaxOrangeSummaryLength;

    /// <summary>Returns whether the plan of a job can show the whole command or file content of a step.</summary>
    public static bool CanShowStep(PreparedStep step)
    {
        var arguments = step.ListsArguments ? step.Call.Plan!.Changes : [];
        return !(step.Call.Tier is Tier.Orange && IsTooLong(GetSummary(step.Call)))
            && arguments.All(row => PlainText.Shown(row.After ?? "", MaxTextLength).Length <= MaxTextLength);
    }

    private List<ShownWarning> MergeWarnings(PreparedToolCall call)
    {
        var guests = call
            .Targets.SelectMany(touched => touched.State.Holds.Prepend(touched.State))
            .Concat(call.Steps.SelectMany(step => step.NamedGuests));
        var ofSteps = call.Steps.SelectMany(
            (step, index) => ListWarnings(step.Call).Select(warning => warning with { Step = index + 1 })
        );
        List<PlanWarning> warnings = [.. ListWarnings(call), .. ofSteps];
        var hasUnplannedGuest = call.Steps.Any(step => step is { IsDeferred: true, NewGuest: not null });
        if (hasUnplannedGuest && warnings.Exists(warning => warning.Uses is not null))
        {
            warnings.Add(PlanWarning.Note(UnplannedGuestNotice));
        }

        return new WarningMerger(guests, text => Sanitize(text, MaxTextLength)).Merge(warnings);
    }

    private ShownStep RenderStep(PreparedStep step, int number, List<ShownWarning> ofJob, Caller caller, Turn turn)
    {
        var prefixLength = WarningMerger.DescribeSteps([number]).Length;
        var warnings = ofJob
            .Where(warning => warning.Step == number)
            .Select(warning => warning with { Text = warning.Text[prefixLength..], Step = null });
        var plan = Render(step.Call, caller, turn);
        var changesNothing = plan.Tier is Tier.Green || step.Call.Tool.ChangesNothing;

        // Deleting a guest that the job has created undoes whatever was done to it.
        var isOnNewGuests = step.Call.Targets.Count > 0 && step.Call.Targets.All(touched => touched.State.IsPlanned);
        return new()
        {
            Tool = plan.Tool,
            Arguments = plan.Arguments,
            Tier = plan.Tier,
            Summary = plan.Summary,
            Changes = plan.Changes,
            Targets = plan.Targets,
            Warnings = [.. warnings],
            Duration = plan.Duration,
            Undo = plan.Undo,
            IsIrreversible = plan.Undo is null && !changesNothing && !isOnNewGuests,
            IsDeferred = step.IsDeferred,
            Blocks = plan.Blocks,
        };
    }

    private static ShownTarget RenderTarget(Touched touched)
    {
        var dependents = touched.Effect >= Effect.Interrupts ? touched.State.Holds : [];
        return new(
            ProtectedTargets.Describe(touched.State),
            touched.Effect,
            [.. dependents.Select(ProtectedTargets.Describe)]
        )
        {
            Target = NamedTarget.FromState(touched.State),
            Dependents = [.. dependents.Select(NamedTarget.FromState)],
        };
    }

    private IEnumerable<PlanWarning> ListWarnings(PreparedToolCall call)
    {
        if (call.Tier is Tier.Orange && IsTooLong(output.RedactWords(GetSummary(call))))
        {
            yield return TruncationNotice;
        }

        if (call.Tier is Tier.Orange && output.RedactWords(GetSummary(call)) != GetSummary(call))
        {
            yield return RedactionNotice;
        }

        // The steps of a job list their own side effects.
        foreach (var consequence in call.Tool.RunsJob ? [] : call.Consequences)
        {
            var isDataLoss = consequence.Kind is ConsequenceKind.DeletesNewestBackup;
            yield return new(consequence.Text, isDataLoss ? WarningSeverity.DataLoss : WarningSeverity.Warning)
            {
                Cause = CauseCode.SideEffect,
                IsDowntime = !isDataLoss,
            };
        }

        var surroundings = call.Surroundings.ToLookup(warning => warning.Severity is WarningSeverity.Note);
        foreach (var warning in surroundings[false].Concat(call.Plan?.WarningDetails ?? []).Concat(surroundings[true]))
        {
            yield return warning;
        }

        if (TakesSnapshot(call))
        {
            yield return PlanWarning.Note(SnapshotNotice);
        }
    }

    private static string GetSummary(PreparedToolCall call) =>
        call.Plan?.Summary ?? $"{call.Tool.Name}: {call.Tool.Description}";

    private static bool TakesSnapshot(PreparedToolCall call) =>
        call.Tool.SnapshotFirst && call.Tier > Tier.Green && call.Plan is not { WithoutSnapshot: true };

    private string? Sanitize(string? text) => text is null ? null : Sanitize(text, MaxTextLength);

    private string Sanitize(string text, int maxLength) => PlainText.Shown(output.RedactWords(text), maxLength);
}
